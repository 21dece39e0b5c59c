package io.raftwood.cli.node;

import com.sun.management.OperatingSystemMXBean;
import io.raftwood.bytes.IoErrors;
import io.raftwood.concurrent.Daemons;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a node that was started without class data make some for later starts. The launcher asks for
 * that by system properties. The run is a process of its own, and ends with the node.
 *
 * @param launcher the script that runs {@code class-data --background}
 * @param file where that writes
 */
public record BackgroundClassData(Path launcher, Path file) {
  private static final String PROPERTY = "raftwood.class-data.";
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundClassData.class);

  /** A start that fails, or a script's short-lived node, makes none. */
  private static final Duration DELAY = Duration.ofSeconds(10);

  private static final Duration END_TIME = Duration.ofSeconds(10);

  /** The run takes up to 1 GiB beside the nodes. */
  private static final long MEMORY_MIN = 3L << 30;

  /** It writes a few hundred MiB, often to the disk of the node's data. */
  private static final long DISK_MIN = 4L << 30;

  /** They can name agents, ports and files that belong to this node. */
  private static final Set<String> JAVA_VARIABLES =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** Starts a run soon, if the launcher has asked for one. Its failure is only logged. */
  public static void startIfWanted() {
    String command = System.getProperty(PROPERTY + "command");
    if (command != null) {
      var run =
          new BackgroundClassData(
              Path.of(System.getProperty(PROPERTY + "launcher")),
              Path.of(System.getProperty(PROPERTY + "file")));
      Daemons.start("class-data", () -> run.later(command));
    }
  }

  private void later(String command) {
    try {
      Thread.sleep(DELAY);
      long usable =
          ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
      if (hasMemory(command, usable, machineBytes())
          && Files.getFileStore(file.getParent()).getUsableSpace() >= DISK_MIN) {
        run();
      }
    } catch (IOException e) {
      LOG.info("cannot make class data: {}", IoErrors.describe(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A server's limit is sized for the node alone, and exceeding it gets the node killed. */
  static boolean hasMemory(String command, long usableBytes, long machineBytes) {
    return usableBytes >= MEMORY_MIN && (command.equals("dev") || usableBytes >= machineBytes);
  }

  /** 0 on a system without control groups, which has no limits. */
  private static long machineBytes() throws IOException {
    Path info = Path.of("/proc/meminfo");
    return Files.exists(info)
        ? Long.parseLong(Files.readAllLines(info).getFirst().replaceAll("\\D", "")) << 10
        : 0;
  }

  /** Blocks until the run has ended. Does nothing if another node makes the file, or just has. */
  void run() throws IOException, InterruptedException {
    Path lockFile = file.resolveSibling("class-data.lock");
    try (FileChannel lock =
        FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null || isCurrent()) {
        return;
      }
      LOG.info("making class data in the background, for quicker starts: {}", file);
      Process process = start();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() == 0) {
        LOG.info("the class data is made");
      } else {
        LOG.info("no class data was made: {}", said.strip());
      }
    }
  }

  private boolean isCurrent() {
    return file.toFile().lastModified() >= file.resolveSibling("lib").toFile().lastModified();
  }

  private Process start() throws IOException {
    List<String> command = List.of("bash", launcher.toString(), "class-data", "--background");
    var builder = new ProcessBuilder(NodeLaunch.inOwnSession(command)).redirectErrorStream(true);
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.startsWith("RAFTWOOD_") || JAVA_VARIABLES.contains(name));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    try {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> end(process), "end-class-data"));
    } catch (IllegalStateException e) {
      end(process); // The node is stopping already.
    }
    return process;
  }

  /** The run ends when its input does, and so also if this node is killed. */
  private static void end(Process process) {
    try {
      process.getOutputStream().close();
      process.waitFor(END_TIME);
    } catch (IOException e) {
      process.destroy();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

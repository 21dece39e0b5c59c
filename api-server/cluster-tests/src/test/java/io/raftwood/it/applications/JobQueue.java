package io.raftwood.it.applications;

import io.raftwood.it.Await;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The workers and producers of one job library, and what they say they have done. */
public final class JobQueue implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** A producer waits for each reply, so a long run needs several. */
  private static final int JOBS_PER_PRODUCER = 2_500;

  private static final long TICK_MILLIS = 200;

  /** A steady load pauses while the workers are so many ticks behind, as on a slow machine. */
  private static final int TICKS_BEHIND_MAX = 4;

  /** Jobs are numbered through all tests: what one leaves in a queue must not count in the next. */
  private static final AtomicInteger NEXT_JOB = new AtomicInteger();

  private final Library library;
  private final List<Integer> ports;
  private final Path directory;
  private final Map<String, String> environment;
  private final List<Application> workers = new CopyOnWriteArrayList<>();
  private final List<Application> producers = new ArrayList<>();
  private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor();
  private String[] work = {"work"};
  private int wanted;

  /** Its program in {@code test/applications/queues}. */
  public enum Library {
    CELERY("celery_jobs.py"),
    BULLMQ("bullmq_jobs.cjs"),
    RQ("rq_jobs.py"),
    SIDEKIQ("sidekiq_jobs.rb");

    private final String program;

    Library(String program) {
      this.program = "queues/" + program;
    }
  }

  /** Producers and the first worker ask the Sentinels at {@code ports} in this order. */
  public JobQueue(Library library, List<Integer> ports, Path directory) {
    this(library, ports, directory, Map.of());
  }

  public JobQueue(
      Library library, List<Integer> ports, Path directory, Map<String, String> environment) {
    this.environment = environment;
    this.library = library;
    this.ports = List.copyOf(ports);
    this.directory = directory;
  }

  /** Starts workers, each of which asks the next node first, and waits until they are ready. */
  public void startWorkers(int count) throws IOException {
    wanted += count;
    for (int i = 0; i < count; i++) {
      startWorker();
    }
    await("workers are ready", () -> workers.stream().noneMatch(w -> w.printed("ready").isEmpty()));
  }

  /** Starts a worker that also listens to other workers and to remote control. */
  void startSubscribedWorker() throws IOException {
    work = new String[] {"work", "subscribed"};
    startWorkers(1);
  }

  private void startWorker() throws IOException {
    List<Integer> order = new ArrayList<>(ports);
    Collections.rotate(order, -workers.size());
    workers.add(new Application(library.program, order, directory, environment, work));
  }

  /** How many workers have exited. Each is replaced, as by a service manager. */
  public long exitedWorkers() {
    return workers.stream().filter(worker -> !worker.running()).count();
  }

  /** Tries what the library offers beside plain jobs. */
  void tryFeatures() throws IOException {
    try (Application features =
        new Application(library.program, ports, directory, environment, "features")) {
      features.awaitSuccess(LIMIT);
    }
  }

  /** Starts to submit jobs. */
  public void submit(int jobs) throws IOException {
    for (int left = jobs; left > 0; left -= JOBS_PER_PRODUCER) {
      try (PrintStream input = startProducer().input()) {
        give(input, Math.min(left, JOBS_PER_PRODUCER));
      }
    }
  }

  /** Submits up to so many jobs a second, until {@link #stopSubmitting}. */
  public void keepSubmitting(int rate) throws IOException {
    int jobs = (int) Math.max(1, rate * TICK_MILLIS / 1000);
    Application producer = startProducer();
    AtomicInteger given = new AtomicInteger();
    Runnable tick =
        () -> {
          int behind = given.get() - runs().size() - producer.printed("failed ").size();
          if (behind < jobs * TICKS_BEHIND_MAX) {
            give(producer.input(), jobs);
            given.addAndGet(jobs);
          }
        };
    long delay = Math.max(TICK_MILLIS, 1000 / rate);
    var unused = ticker.scheduleWithFixedDelay(tick, 0, delay, TimeUnit.MILLISECONDS);
  }

  public void stopSubmitting() {
    ticker.shutdown();
    await("the load ends", ticker::isTerminated);
    producers.forEach(producer -> producer.input().close());
  }

  private Application startProducer() throws IOException {
    Application producer =
        new Application(library.program, ports, directory, environment, "submit");
    producers.add(producer);
    return producer;
  }

  private static void give(PrintStream input, int jobs) {
    for (int i = 0; i < jobs; i++) {
      input.println(NEXT_JOB.getAndIncrement());
    }
  }

  /** Waits until a job that is yet to be submitted is acknowledged and done. */
  public void awaitNewJobDone() {
    int next = NEXT_JOB.get();
    await(
        "a new job is submitted and done",
        () -> {
          Set<String> done = new HashSet<>(runs());
          return accepted().stream()
              .anyMatch(job -> Integer.parseInt(job) >= next && done.contains(job));
        });
  }

  /** The errors that producers got. */
  public List<String> failures() {
    return producers.stream().flatMap(producer -> producer.printed("failed ").stream()).toList();
  }

  /** The errors that the library has reported outside of any call. */
  public List<String> reportedErrors() {
    return Stream.concat(workers.stream(), producers.stream())
        .flatMap(program -> program.printed("error: ").stream())
        .toList();
  }

  /** Waits for the producers; how many of their jobs were acknowledged. */
  public int awaitSubmitted() {
    producers.forEach(producer -> producer.awaitSuccess(LIMIT.multipliedBy(4)));
    return accepted().size();
  }

  /** Waits until jobs have been run so many times. */
  void awaitRuns(int count) {
    await(count + " jobs have run", () -> runs().size() >= count);
  }

  /** Waits until every acknowledged job is done. */
  public void awaitAllDone() {
    awaitSubmitted();
    for (int left = missing().size(); left > 0; left = missing().size()) {
      int before = left;
      await("one of " + left + " acknowledged jobs is done", () -> missing().size() < before);
    }
  }

  /** The jobs that workers have run, once for each time. */
  List<String> runs() {
    return workers.stream().flatMap(worker -> worker.printed("done ").stream()).toList();
  }

  /** How many jobs ran more than once. */
  public long repeated() {
    Set<String> seen = new HashSet<>();
    return runs().stream().filter(job -> !seen.add(job)).distinct().count();
  }

  private List<String> accepted() {
    return producers.stream().flatMap(producer -> producer.printed("accepted ").stream()).toList();
  }

  private Set<String> missing() {
    Set<String> missing = new HashSet<>(accepted());
    runs().forEach(missing::remove);
    return missing;
  }

  private void await(String what, Await.Condition condition) {
    Await.until(
        library + ": " + what,
        LIMIT,
        () -> {
          if (workers.size() - exitedWorkers() < wanted) {
            startWorker();
          }
          return condition.holds();
        },
        this::toString);
  }

  /** What has become of the jobs. */
  public String summary() {
    return "%s: %d jobs acknowledged, %d not done, %d repeated; %d errors; %d workers exited"
        .formatted(
            library,
            accepted().size(),
            missing().size(),
            repeated(),
            failures().size(),
            exitedWorkers());
  }

  @Override
  public String toString() {
    return summary() + "\n" + workers + "\n" + producers;
  }

  @Override
  public void close() {
    ticker.shutdownNow();
    producers.forEach(Application::close);
    workers.forEach(Application::close);
  }
}

package io.raftwood.it;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** The workers and producers of one job library, and what they say they have done. */
final class JobQueue implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** A producer waits for each reply, so a long run needs several. */
  private static final int JOBS_PER_PRODUCER = 2_500;

  /** Jobs are numbered through all tests: what one leaves in a queue must not count in the next. */
  private static final AtomicInteger NEXT_JOB = new AtomicInteger();

  private final Library library;
  private final List<Integer> ports;
  private final Path directory;
  private final List<Application> workers = new ArrayList<>();
  private final List<Application> producers = new ArrayList<>();
  private int wanted;

  /** Its program in {@code test/applications/queues}. */
  enum Library {
    CELERY("celery_jobs.py"),
    BULLMQ("bullmq_jobs.cjs"),
    RQ("rq_jobs.py"),
    SIDEKIQ("sidekiq_jobs.rb");

    private final String program;

    Library(String program) {
      this.program = "queues/" + program;
    }
  }

  /** Producers and the first worker try {@code ports} in this order. */
  JobQueue(Library library, List<Integer> ports, Path directory) {
    this.library = library;
    this.ports = List.copyOf(ports);
    this.directory = directory;
  }

  /** Starts workers, each at the next node, and waits until they are ready. */
  void startWorkers(int count) throws IOException {
    wanted += count;
    for (int i = 0; i < count; i++) {
      startWorker();
    }
    await("workers are ready", () -> workers.stream().noneMatch(w -> w.printed("ready").isEmpty()));
  }

  private void startWorker() throws IOException {
    List<Integer> order = new ArrayList<>(ports);
    Collections.rotate(order, -workers.size());
    workers.add(new Application(library.program, order, directory, "work"));
  }

  /** How many workers have exited. Each is replaced, as by a service manager. */
  long exitedWorkers() {
    return workers.stream().filter(worker -> !worker.running()).count();
  }

  /** Tries what the library offers beside plain jobs. */
  void tryFeatures() throws IOException {
    try (Application features = new Application(library.program, ports, directory, "features")) {
      features.awaitSuccess(LIMIT);
    }
  }

  /** Starts to submit jobs. */
  void submit(int jobs) throws IOException {
    for (int left = jobs; left > 0; left -= JOBS_PER_PRODUCER) {
      int share = Math.min(left, JOBS_PER_PRODUCER);
      int first = NEXT_JOB.getAndAdd(share);
      producers.add(
          new Application(
              library.program, ports, directory, "submit", "" + first, "" + (first + share)));
    }
  }

  /** Waits for the producers; how many of their jobs were acknowledged. */
  int awaitSubmitted() {
    producers.forEach(producer -> producer.awaitSuccess(LIMIT.multipliedBy(4)));
    return accepted().size();
  }

  /** Waits until jobs have been run so many times. */
  void awaitRuns(int count) {
    await(count + " jobs have run", () -> runs().size() >= count);
  }

  /** Waits until every acknowledged job is done. */
  void awaitAllDone() {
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
  long repeated() {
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
        () -> workers + "\n" + producers);
  }

  @Override
  public void close() {
    producers.forEach(Application::close);
    workers.forEach(Application::close);
  }
}

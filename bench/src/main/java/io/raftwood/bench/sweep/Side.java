package io.raftwood.bench.sweep;

import io.raftwood.bench.process.ThreadTimes;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A server or a cluster that takes part in a sweep. Not thread-safe. */
public final class Side {
  private static final Duration IDLE_SAMPLE = Duration.ofMillis(500);
  private static final int IDLE_SAMPLES = 3;

  /** No line makes more names than this, so that those of two lines never meet. */
  private static final long SERIALS_OF_A_LINE = 1_000_000_000;

  private final String name;
  private final List<Port> ports;
  private final ThreadTimes cpu;
  private final Set<String> loaded = new HashSet<>();
  private double idleCores;
  private long firstSerial;

  /** A side whose CPU time is that of the processes {@code pids}. */
  public Side(String name, List<Port> ports, List<Long> pids) {
    this.name = name;
    this.ports = List.copyOf(ports);
    this.cpu = new ThreadTimes(pids);
  }

  String name() {
    return name;
  }

  /** Finds what it uses without requests, which is then left out of all figures. */
  void measureIdle() throws IOException, InterruptedException {
    idleCores = Double.MAX_VALUE;
    cpu.lap();
    for (int sample = 0; sample < IDLE_SAMPLES; sample++) {
      Thread.sleep(IDLE_SAMPLE);
      idleCores = Math.min(idleCores, (double) cpu.lap() / IDLE_SAMPLE.toNanos());
    }
  }

  /** Loads what the line needs at that size; empty if it has no form for this side. */
  public Optional<Run> prepare(Line line, int size) throws IOException {
    Optional<String> form = forms(line.forms()).stream().findFirst();
    if (form.isEmpty()) {
      return Optional.empty();
    }
    Connections connections =
        new Connections(port(form.get()), line.connections(), line.reconnects());
    try {
      Map<String, String> answers = new HashMap<>();
      for (Line.Data data : line.needs()) {
        provide(data, size, connections, answers);
      }
      firstSerial += SERIALS_OF_A_LINE;
      Variables variables = Variables.measuring(size, firstSerial);
      return Optional.of(new Run(connections, template(form.get(), answers), variables));
    } catch (IOException e) {
      connections.close();
      throw e;
    }
  }

  private void provide(
      Line.Data data, int size, Connections connections, Map<String, String> answers)
      throws IOException {
    List<String> forms = forms(data.forms());
    if (forms.isEmpty() || loaded.contains(data.name() + "@" + size)) {
      return;
    }
    Template first = template(forms.getFirst(), answers);
    Variables variables = Variables.measuring(size, 0);
    switch (data.amount()) {
      case "listen" -> {
        for (int listener = 0; listener < size; listener++) {
          connections.listen(first.next(variables));
        }
      }
      case "ask" -> answers.put(data.name(), ask(first.next(variables)));
      default -> {
        load(forms, data.amount(), size);
        loaded.add(data.name() + "@" + size);
      }
    }
  }

  /** Loads by the first of {@code forms} that is accepted. */
  private void load(List<String> forms, String amount, int size) throws IOException {
    Template template = new Template(forms.getFirst());
    Variables variables = Variables.loading(size, Template.expression(amount));
    // Lists and streams need their elements in order, which only one connection keeps.
    try (Connections one = new Connections(port(forms.getFirst()), 1, false)) {
      one.run(() -> template.next(variables), variables::hasNext);
    } catch (IOException e) {
      // A second protocol is for other servers, and would put the data into another type here.
      if (forms.size() == 1 || !port(forms.getFirst()).takes(forms.get(1))) {
        throw e;
      }
      load(forms.subList(1, forms.size()), amount, size);
    }
  }

  /** The last ID of a tree's node in the response to {@code request}. */
  private String ask(String request) throws IOException {
    try (Connections one = new Connections(port(request), 1, false)) {
      one.run(() -> request, () -> false);
      Matcher id = Pattern.compile("(?s).*\"(?:node|data)\":\"([^\"]+)").matcher(one.lastReply());
      if (!id.lookingAt()) {
        throw new IOException("no node in the response to " + request);
      }
      return id.group(1);
    }
  }

  private static Template template(String form, Map<String, String> answers) {
    String text = form;
    for (Map.Entry<String, String> answer : answers.entrySet()) {
      text = text.replace("<" + answer.getKey() + ">", answer.getValue());
    }
    return new Template(text);
  }

  private List<String> forms(List<String> all) {
    return all.stream().filter(form -> ports.stream().anyMatch(port -> port.takes(form))).toList();
  }

  private Port port(String form) {
    return ports.stream().filter(port -> port.takes(form)).findFirst().orElseThrow();
  }

  /** One line at one size on this side. */
  public final class Run implements Closeable {
    private final Connections connections;
    private final Template template;
    private final Variables variables;

    private Run(Connections connections, Template template, Variables variables) {
      this.connections = connections;
      this.template = template;
      this.variables = variables;
    }

    /**
     * Sends operations for that long, and at least one on each connection.
     *
     * @return the microseconds of CPU for each
     * @throws IOException also if a reply is an error
     */
    public double turn(Duration length) throws IOException {
      cpu.lap();
      long begin = System.nanoTime();
      long operations =
          connections.run(
              () -> template.next(variables), () -> System.nanoTime() - begin < length.toNanos());
      double idle = idleCores * (System.nanoTime() - begin);
      double used = Math.max(1, cpu.lap());
      // What was taken for idle use may have been a compaction, which is over by now.
      return (used - Math.min(idle, used / 3)) / operations / 1000;
    }

    @Override
    public void close() throws IOException {
      connections.close();
    }
  }
}

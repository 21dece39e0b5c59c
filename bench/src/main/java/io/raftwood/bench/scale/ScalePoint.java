package io.raftwood.bench.scale;

import io.raftwood.bench.json.JsonObject;
import io.raftwood.bench.load.LoadReport;
import java.util.Locale;

/**
 * The results at one value of a dimension.
 *
 * @param nodes of the cluster
 * @param idle CPU time that a node without load uses in each second, in milliseconds
 */
record ScalePoint(
    Dimension dimension, int value, int nodes, double idle, LoadReport put, LoadReport get) {
  private static final double BYTES_PER_MIB = 1 << 20;
  private static final String FORM = "%-12s %9s  %9s %8s %8s %8s %8s  %9s %8s %8s %8s  %8s %9s %7s";

  /** The names of the columns of {@link #row}, for a terminal. */
  static String head() {
    return String.format(
        Locale.ROOT,
        FORM,
        "",
        "",
        "PUTS/S",
        "CPU us",
        "p50 us",
        "p99 us",
        "WRITTEN",
        "GETS/S",
        "CPU us",
        "p50 us",
        "p99 us",
        "MiB/NODE",
        "IDLE ms/s",
        "ERRORS");
  }

  String row() {
    return String.format(
        Locale.ROOT,
        FORM,
        dimension.token(),
        value,
        number(put.perSecond()),
        number(cpu(put)),
        number(put.micros(50)),
        number(put.micros(99)),
        number(put.writtenBytesPerOperation().orElse(Double.NaN)),
        number(get.perSecond()),
        number(cpu(get)),
        number(get.micros(50)),
        number(get.micros(99)),
        number(mibOfNode()),
        String.format(Locale.ROOT, "%.1f", idle),
        put.failed() + get.failed());
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.0f", value);
  }

  /** CPU microseconds of all nodes for an operation; not a number if unknown. */
  static double cpu(LoadReport report) {
    return report.cpuMicrosPerOperation().orElse(Double.NaN);
  }

  /** Memory of a node in RAM, on the average; not a number if unknown. */
  double mibOfNode() {
    return get.residentBytes().orElse(Double.NaN) / BYTES_PER_MIB / nodes;
  }

  JsonObject json() {
    return new JsonObject()
        .put("dimension", dimension.token())
        .put("value", value)
        .put("nodes", nodes)
        .put("mib_per_node", mibOfNode())
        .put("idle_cpu_ms_per_second", idle)
        .put("put", put.json())
        .put("get", get.json());
  }
}

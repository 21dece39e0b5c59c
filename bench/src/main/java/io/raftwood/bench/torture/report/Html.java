package io.raftwood.bench.torture.report;

/** HTML escaping. */
final class Html {
  private Html() {}

  /** Escapes {@code text} for elements and quoted attributes. */
  static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("'", "&#39;")
        .replace("\"", "&quot;");
  }
}

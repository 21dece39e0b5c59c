package io.raftwood.server.config;

/**
 * A setting's effective value and its origin.
 *
 * @param text the value's canonical text
 * @param origin {@code default}, {@code FILE:LINE}, {@code environment VARIABLE} or {@code --set}
 */
public record ResolvedSetting(Setting<?> setting, String text, String origin) {
  /** The origin of a value that was not set. */
  static final String DEFAULT = "default";

  public boolean isDefault() {
    return origin.equals(DEFAULT);
  }
}

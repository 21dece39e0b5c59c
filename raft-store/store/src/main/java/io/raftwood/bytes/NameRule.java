package io.raftwood.bytes;

import java.util.regex.Pattern;

/**
 * The valid names. They stand in URLs and certificates without escaping. Nodes also check them when
 * they decode the log, so a wider rule needs a feature level.
 */
public enum NameRule {
  /** Of nodes, and of groups and clusters too. */
  NODE("A-Za-z0-9_.-"),
  USER("A-Za-z0-9_.@-");

  private final String characters;
  private final Pattern pattern;

  NameRule(String characters) {
    this.characters = characters;
    pattern = Pattern.compile("[" + characters + "]{1,64}");
  }

  public boolean allows(String name) {
    return pattern.matcher(name).matches();
  }

  /** The rule as messages state it. */
  public String text() {
    return "1..64 characters " + characters;
  }
}

package io.raftwood.server.config;

import java.util.HashMap;
import java.util.Map;

/** A value within its range for every setting. Immutable. */
public final class SettingValues {
  public static final SettingValues DEFAULTS = new SettingValues(Map.of());

  /** By key. Defaults are left out, so that equal configurations have equal maps. */
  private final Map<String, Object> changed;

  private SettingValues(Map<String, Object> changed) {
    this.changed = changed;
  }

  @SuppressWarnings("unchecked") // Only with() adds values, each of its setting's type.
  public <T> T get(Setting<T> setting) {
    T value = (T) changed.get(setting.key());
    return value == null ? setting.defaultValue() : value;
  }

  /**
   * A copy in which {@code setting} has {@code value}.
   *
   * @throws ConfigException when {@code value} is out of range
   */
  public <T> SettingValues with(Setting<T> setting, T value) {
    Map<String, Object> copy = new HashMap<>(changed);
    copy.put(setting.key(), setting.require(value));
    copy.remove(setting.key(), setting.defaultValue());
    return new SettingValues(copy);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SettingValues values && changed.equals(values.changed);
  }

  @Override
  public int hashCode() {
    return changed.hashCode();
  }

  @Override
  public String toString() {
    return changed.toString();
  }
}

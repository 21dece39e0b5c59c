package io.raftwood.server.config;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The settings of one section, in the order of their declarations, which is that of the manual. It
 * is filled while the class of the section is initialized, and not changed afterwards.
 */
final class SettingSection {
  private final List<Setting<?>> settings = new ArrayList<>();

  /** Declares a {@link Setting}: loader, {@code config print} and manual know it from here. */
  <T> Setting<T> add(String key, SettingType<T> type, String defaultText, String doc) {
    Setting<T> setting = new Setting<>(key, type, defaultText, doc);
    settings.add(setting);
    return setting;
  }

  Stream<Setting<?>> settings() {
    return settings.stream();
  }
}

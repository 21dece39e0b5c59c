package io.raftwood.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.raft.jraft.JRaftGroupSettings;
import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The configuration may not import the adapters, so it cannot take its defaults from theirs. */
class ConfigTranslationTest {
  @Test
  void theAdaptersDefaultsAreThoseOfANode() {
    ServerConfig config = ConfigLoader.load(Optional.empty(), Map.of(), List.of()).config();

    assertThat(ConfigTranslation.groups(config.raft(), config.storage()))
        .isEqualTo(JRaftGroupSettings.DEFAULT);
    assertThat(ConfigTranslation.storage(config.storage())).isEqualTo(RocksDbSettings.DEFAULT);
  }
}

package io.raftwood.server.response;

import java.util.Optional;

/** How far the last change of the pins has come, or that of the hash tags. */
public record RuleProgress(boolean changing, long version, Optional<String> obstacle) {}

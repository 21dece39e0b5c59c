package io.raftwood.server.response;

import java.util.Map;
import java.util.Optional;

/**
 * A view that a node has opened for a backup. Only {@code /admin/backup/begin} counts its items.
 */
public record ViewResponse(
    String view,
    String group,
    long index,
    long term,
    long revision,
    long clockMillis,
    int firstSlot,
    int endSlot,
    boolean hashTags,
    Optional<Map<String, Integer>> pins,
    boolean redisAlone,
    Optional<Boolean> libraries,
    String restore,
    Optional<Long> items) {}

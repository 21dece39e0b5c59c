package io.raftwood.server.response;

import io.raftwood.admin.GroupCheck;
import java.util.List;

/** An item of {@code /admin/check}. */
public record CheckResponse(
    String group, long index, boolean equal, List<GroupCheck.ReplicaHash> replicas) {}

package io.raftwood.server.response;

/** The response of {@code /admin/cache/reset}. */
public record CacheResetResponse(boolean emptied) {}

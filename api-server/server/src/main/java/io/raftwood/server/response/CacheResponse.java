package io.raftwood.server.response;

import java.util.Optional;

/** The response of {@code /admin/cache}. */
public record CacheResponse(long epoch, Optional<String> leader) {}

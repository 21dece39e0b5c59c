package io.raftwood.server.response;

import io.raftwood.json.Inline;

/** The response of {@code /admin/hash-tags}. */
public record HashTagsResponse(boolean enabled, @Inline RuleProgress progress) {}

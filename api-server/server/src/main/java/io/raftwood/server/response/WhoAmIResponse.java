package io.raftwood.server.response;

import io.raftwood.json.Inline;
import java.util.Optional;

/** The response of {@code /whoami}. */
public record WhoAmIResponse(
    boolean authentication, Optional<String> user, @Inline UserRights rights) {}

package io.raftwood.server.response;

import java.util.List;
import java.util.Optional;

/** A user's roles, and the databases and channels unless the user has all. */
public record UserRights(
    List<String> roles, Optional<List<Integer>> databases, Optional<List<String>> channels) {}

package io.raftwood.top;

/**
 * Where a request came from.
 *
 * @param api {@code redis}, {@code hustdb}, {@code dt} or {@code admin}
 * @param user empty unless the client has proved who it is
 * @param database {@link Subject#NO_DATABASE} if the request concerns none, or several
 */
public record Requester(String api, String user, int database) {}

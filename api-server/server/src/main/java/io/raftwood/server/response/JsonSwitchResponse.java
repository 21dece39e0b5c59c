package io.raftwood.server.response;

/** The response of {@code /admin/json}. */
public record JsonSwitchResponse(boolean on) {}

package io.raftwood.server.http.call;

import io.raftwood.bytes.Bytes;

/** A field of a line of a batch. Neither name nor value is percent-encoded. */
public record Parameter(String name, Bytes value) {}

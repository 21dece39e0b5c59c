package io.raftwood.cli.client;

import java.util.Optional;

/**
 * As whom a command asks.
 *
 * @param authorization the header of every request, if any
 * @param encryption for nodes that speak TLS
 */
public record Identity(Optional<String> authorization, Encryption encryption) {}

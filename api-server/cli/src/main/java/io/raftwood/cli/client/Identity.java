package io.raftwood.cli.client;

import java.util.Optional;

/**
 * A command's credentials.
 *
 * @param authorization the header of every request, if any
 * @param encryption for nodes that speak TLS
 */
public record Identity(Optional<String> authorization, Encryption encryption) {}

package io.raftwood.tls;

import java.nio.file.Path;

/**
 * The PEM files of one node or client.
 *
 * @param ca the authorities whose certificates are trusted, one or more
 * @param certificate the own certificate, and those between it and the authority, if any
 * @param key its private key, without a password
 */
public record TlsFiles(Path ca, Path certificate, Path key) {}

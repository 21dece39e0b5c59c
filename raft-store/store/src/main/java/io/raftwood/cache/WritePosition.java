package io.raftwood.cache;

/**
 * A record's unique position in the write order, oldest first.
 *
 * @param revision of the command that put it there
 * @param part counts the records that one command put there, 0..65535
 */
public record WritePosition(long revision, int part) {}

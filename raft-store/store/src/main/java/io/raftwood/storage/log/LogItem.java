package io.raftwood.storage.log;

/**
 * An entry of a log.
 *
 * @param marked whether {@link SegmentedLog#marked} is to name it
 * @param content its bytes; not changed afterwards
 */
public record LogItem(boolean marked, byte[] content) {}

package io.raftwood.raft;

/**
 * What one command has flushed in one group. The reply of a script does not tell.
 *
 * @param flushed bit n stands for database n
 * @param refused likewise, the databases whose flush was refused or undone
 * @param index the log index of the flush; 0 if there was none
 */
public record FlushReport(int flushed, int refused, long index) {}

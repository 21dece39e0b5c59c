/**
 * Redis commands that write a string, or interpret it: bitmaps, bit fields, HyperLogLogs and {@code
 * LCS}.
 */
package io.raftwood.redis.machine.string;

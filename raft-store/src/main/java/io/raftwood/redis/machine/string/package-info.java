/** Redis commands that interpret a string: bitmaps, bit fields, HyperLogLogs and {@code LCS}. */
package io.raftwood.redis.machine.string;

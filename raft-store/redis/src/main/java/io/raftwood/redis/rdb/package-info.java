/**
 * Redis' RDB format, in files and in the payloads of {@code DUMP}. Values are read and written one
 * element at a time, so that memory does not grow with a key.
 */
package io.raftwood.redis.rdb;

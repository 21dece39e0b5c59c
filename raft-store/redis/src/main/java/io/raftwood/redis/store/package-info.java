/**
 * The Redis store, which routes commands to their groups and returns the replies. It also runs
 * commands that need several steps or groups, such as {@code SCAN}.
 */
package io.raftwood.redis.store;

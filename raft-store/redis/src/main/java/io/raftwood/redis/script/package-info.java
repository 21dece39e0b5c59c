/**
 * Lua scripts as Redis runs them: the library {@code redis}, conversions between replies and Lua's
 * values, error texts. Deterministic; knows nothing of storage.
 */
package io.raftwood.redis.script;

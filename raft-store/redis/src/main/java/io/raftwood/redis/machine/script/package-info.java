/**
 * {@code EVAL} and {@code SCRIPT} at apply: stored scripts, and what {@code redis.call} reaches.
 */
package io.raftwood.redis.machine.script;

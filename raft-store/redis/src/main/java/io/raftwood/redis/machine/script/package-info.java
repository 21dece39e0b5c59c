/** Scripts and functions at apply: their stored texts, and what {@code redis.call} reaches. */
package io.raftwood.redis.machine.script;

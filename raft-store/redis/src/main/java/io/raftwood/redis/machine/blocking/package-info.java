/** Blocking Redis commands at apply: one attempt each, and the receipts of what they popped. */
package io.raftwood.redis.machine.blocking;

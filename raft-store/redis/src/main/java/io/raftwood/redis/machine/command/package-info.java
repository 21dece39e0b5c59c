/** The framework of Redis commands at apply: table entry, context, key lookup and work limit. */
package io.raftwood.redis.machine.command;

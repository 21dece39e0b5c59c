/**
 * What every Redis command is built on at apply: its entry in the command table, its context, the
 * lookup of keys, and its work limit.
 */
package io.raftwood.redis.machine.command;

/**
 * What Redis' clients may ask of the records of {@code kv}, and the replies, as values. Redis'
 * strings are the keys of {@code kv}.
 *
 * <p>Belongs here: commands, their limits, their errors in Redis' words. Does not belong here:
 * sockets, the forms of RESP, commands about a connection.
 */
package io.raftwood.redis;

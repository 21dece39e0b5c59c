/**
 * Redis commands on keys of any type (expiry, renaming, copying, {@code SORT}), and the plain reads
 * of strings. {@code KeyReader} and {@code KeyWriter} also dispatch the commands that have a Java
 * record.
 */
package io.raftwood.redis.machine.key;

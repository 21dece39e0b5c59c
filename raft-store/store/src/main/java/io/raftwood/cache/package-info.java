/**
 * The cache: keys and hash tables that live in memory only, but are replicated. Commands, queries
 * and results with their codecs, and the port {@link io.raftwood.cache.CacheStore}.
 *
 * <p>Does not belong here: rows ({@code cache.machine}), HTTP, memory allocation ({@code server}).
 */
package io.raftwood.cache;

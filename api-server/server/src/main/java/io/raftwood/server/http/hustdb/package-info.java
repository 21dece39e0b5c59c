/** The endpoints of hustdb's clients: keys, hashes, sets, sorted sets, listings, the cache. */
package io.raftwood.server.http.hustdb;

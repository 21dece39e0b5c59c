/** The value types of Redis' objects and databases, as the store and its backups know them. */
package io.raftwood.kv.redis;

/** Redis commands on geospatial indexes, which are sorted sets. */
package io.raftwood.redis.machine.geo;

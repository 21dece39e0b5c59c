/** The Sentinel port: the nodes' agreement on one master, and its commands and events. */
package io.raftwood.server.redis.sentinel;

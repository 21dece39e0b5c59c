/** What nodes remember and tell each other: an hour of metrics, and a minute of requests. */
package io.raftwood.server.samples;

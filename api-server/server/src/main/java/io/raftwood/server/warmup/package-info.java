/** The JIT warm-up, which gets a node's code compiled before clients arrive. */
package io.raftwood.server.warmup;

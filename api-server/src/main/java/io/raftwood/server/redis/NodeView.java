package io.raftwood.server.redis;

import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What a node has to know to act as a Sentinel. Asked on I/O threads, so nothing may block.
 *
 * @param ready whether this node can serve clients
 * @param heard the names of the nodes that it hears from
 */
public record NodeView(BooleanSupplier ready, Supplier<Set<String>> heard) {}

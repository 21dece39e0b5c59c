package io.raftwood.tree.model;

import io.raftwood.bytes.Bytes;

/**
 * A tree node and the keys that it may hold.
 *
 * @param low inclusive; empty = no lower bound
 * @param high exclusive; empty = no upper bound
 */
public record NodeRange(NodeId node, Bytes low, Bytes high) {}

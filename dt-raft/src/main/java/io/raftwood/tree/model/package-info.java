/**
 * The values of the tree domain: ids, commands, queries, results, limits.
 *
 * <p>Belongs here: requests and their results. Does not belong here: storage (see {@code
 * tree.structure}), encoding and replication (see {@code tree}). Immutable values, free of threads.
 */
package io.raftwood.tree.model;

/**
 * The replicated ordered tree: its state machine, the codecs, and {@link
 * io.raftwood.tree.TreeStore}, the client interface.
 *
 * <p>Belongs here: what each command and query does and returns, in terms of {@code
 * tree.structure}; the binary forms. Does not belong here: rows and nodes (see {@code
 * tree.structure}), HTTP, JRaft, RocksDB, threads, clocks. {@link io.raftwood.tree.TreeMachine}
 * runs on the apply thread; the codecs are free of threads.
 */
package io.raftwood.tree;

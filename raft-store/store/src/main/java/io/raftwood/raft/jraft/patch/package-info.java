/**
 * Workarounds for defects of JRaft 1.4.1 and Bolt 1.6.12, and nothing else. Each class says in one
 * sentence which defect it covers; {@code docs/internals/jraft-patches.md} names their tests.
 */
package io.raftwood.raft.jraft.patch;

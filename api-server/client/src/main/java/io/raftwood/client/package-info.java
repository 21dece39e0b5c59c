/**
 * The Java client of Raftwood. Begin with {@link io.raftwood.client.Raftwood#builder}.
 *
 * <p>Every call fails over between the nodes, and applies a write at most once. It returns or
 * throws a {@link io.raftwood.client.RaftwoodException}, whose type says whether anything has
 * changed. Text is UTF-8. Arrays are not copied, so do not change one that a call or an operation
 * still uses. No argument may be null.
 */
package io.raftwood.client;

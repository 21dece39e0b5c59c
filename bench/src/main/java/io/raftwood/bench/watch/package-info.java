/**
 * {@code raftwood bench watch}: what puts cost while clients watch, and when the changes arrive.
 */
package io.raftwood.bench.watch;

/**
 * Consensus by SOFAJRaft 1.4.1 and messages by Bolt: only this package and those below it import
 * {@code com.alipay}. JRaft's {@code Status}, {@code Closure}, {@code Iterator} and {@code PeerId}
 * stop here.
 *
 * <p>Belongs here: adapters that translate and delegate. What can be decided without JRaft (queue,
 * lease, entries) is in {@code raft} and the other packages below it.
 */
package io.raftwood.raft.jraft;

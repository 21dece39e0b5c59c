/**
 * Checks of recorded histories, beyond linearizability of single records (see {@code history}).
 *
 * <p>Belongs here: verdicts and invariants, as pure functions of what clients saw. Does not belong
 * here: requests to servers.
 */
package io.raftwood.bench.torture.check;

/**
 * Access to the host: its programs, this process's privileges, and preloaded libraries.
 *
 * <p>Belongs here: running and loading them. Does not belong here: what they are run for (see
 * {@code network}, {@code disk}).
 */
package io.raftwood.bench.torture.machine;

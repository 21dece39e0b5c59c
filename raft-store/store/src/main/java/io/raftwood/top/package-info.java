/**
 * The rankings of {@code admin top}: who and what causes requests, and what takes space.
 *
 * <p>Belongs here: sampling and summing in bounded memory. Does not belong here: protocols, or
 * reading the store.
 */
package io.raftwood.top;

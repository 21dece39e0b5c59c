/**
 * The endpoints of {@code admin top}.
 *
 * <p>Belongs here: their parameters and JSON, and the throttled scan of sizes. Does not belong
 * here: sampling and ranking (see {@code top}).
 */
package io.raftwood.server.http.top;

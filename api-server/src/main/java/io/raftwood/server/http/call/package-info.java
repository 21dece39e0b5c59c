/**
 * A request and its answer as the endpoints see them: {@link
 * io.raftwood.server.http.call.ApiExchange}, {@link io.raftwood.server.http.call.Route} and {@link
 * io.raftwood.server.http.call.Reply}, what parameters look like, and how outcomes become statuses
 * and headers ({@code outcomes.tsv}).
 */
package io.raftwood.server.http.call;

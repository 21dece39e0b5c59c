/**
 * The handlers' view of a request and its response: {@link
 * io.raftwood.server.http.call.ApiExchange}, {@link io.raftwood.server.http.call.Route} and {@link
 * io.raftwood.server.http.call.Reply}, parameter parsing, and the mapping of outcomes to statuses
 * and headers ({@code outcomes.tsv}).
 */
package io.raftwood.server.http.call;

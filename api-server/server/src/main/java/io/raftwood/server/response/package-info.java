/**
 * The responses of the admin API that the server writes and the command line reads, by {@link
 * io.raftwood.json.RecordJson}.
 *
 * <p>The names and order of the components are the wire format. Each has its description in the
 * schemas of {@code openapi.json}. States are strings, since a later release may add one.
 */
package io.raftwood.server.response;

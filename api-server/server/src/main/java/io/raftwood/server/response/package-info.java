/**
 * The responses of the admin API that the server writes and the command line reads, by {@link
 * io.raftwood.json.RecordJson}.
 *
 * <p>The names and order of the components are the wire format. The schemas of {@code openapi.json}
 * are generated from them, and have their descriptions. States are strings, since a later release
 * may add one.
 */
package io.raftwood.server.response;

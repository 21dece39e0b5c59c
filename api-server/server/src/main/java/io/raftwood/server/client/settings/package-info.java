/** The settings of the HTTP server, validated on construction. */
package io.raftwood.server.client.settings;

/** The console's pages, and the description of the API: files that every browser may load. */
package io.raftwood.server.http.console;

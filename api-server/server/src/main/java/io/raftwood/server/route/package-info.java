/** The adapters through which stores reach groups: where a group is, and how costly a query is. */
package io.raftwood.server.route;

/** The endpoints of trees, {@code /dt/...}. */
package io.raftwood.server.http.tree;

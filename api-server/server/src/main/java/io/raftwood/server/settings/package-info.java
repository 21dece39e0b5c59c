/** The startup settings of a node's components, derived from its configuration. */
package io.raftwood.server.settings;

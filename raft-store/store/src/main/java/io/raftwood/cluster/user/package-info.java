/** Users: their roles, and hashes of their passwords. */
package io.raftwood.cluster.user;

/** Cache membership: the nodes' cache directories and the epochs of the cache groups. */
package io.raftwood.membership.cache;

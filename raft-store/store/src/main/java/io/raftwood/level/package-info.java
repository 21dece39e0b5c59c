/** Feature levels: the cluster versions that gate new commands, rows and messages. */
package io.raftwood.level;

/** What a node does after its start so that its code is compiled before clients come. */
package io.raftwood.server.warmup;

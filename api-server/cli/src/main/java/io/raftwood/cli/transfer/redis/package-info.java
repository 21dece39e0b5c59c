/** The import from a running Redis or an RDB file, and the comparison with either. */
package io.raftwood.cli.transfer.redis;

/** What an import's options name as its source: a file or an address, and the part to take. */
package io.raftwood.cli.transfer.source;

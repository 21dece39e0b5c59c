/**
 * {@code raftwood export} and {@code raftwood import}. Each kind of source has a package below this
 * one. Backup files belong in {@code cli.backup}.
 */
package io.raftwood.cli.transfer;

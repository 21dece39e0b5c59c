/** The import of a backup or an export, whole or in part. */
package io.raftwood.cli.transfer.file;

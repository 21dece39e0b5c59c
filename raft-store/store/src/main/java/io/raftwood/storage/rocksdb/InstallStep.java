package io.raftwood.storage.rocksdb;

/** The steps of {@link GenerationDirectories#install}; for tests that crash it there. */
enum InstallStep {
  /** The temporary directory exists, empty. */
  DIRECTORY_MADE,
  /** One more file is in it; repeated. */
  FILE_PLACED,
  /** All files and their names are on disk. */
  SYNCED,
  /** The database was opened and closed once. */
  TRIED,
  /** The directory has its final name, which may not be on disk yet. */
  RENAMED,
  /** The final name is on disk. */
  DONE
}

package io.phenixdb.storage.catalog;

/**
 * The definition of a mirror, which copies the rows of a user-defined tier to files for other
 * programs.
 */
public enum TierMirror {
  /** Parquet files that hold only current rows, for tools that read whole folders. */
  PARQUET,
  /**
   * The same, but files that were replaced stay for a while, for tools that read Iceberg's
   * metadata.
   */
  ICEBERG
}

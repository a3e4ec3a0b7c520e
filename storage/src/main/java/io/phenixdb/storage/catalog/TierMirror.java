package io.phenixdb.storage.catalog;

/**
 * The definition of a mirror, which copies the rows of a user-defined tier to files for other
 * programs.
 */
public enum TierMirror {
  /** Parquet files of which each holds rows that are there now: for who reads whole folders. */
  PARQUET,
  /** The same, but files that were replaced stay for a while: for who reads Iceberg's metadata. */
  ICEBERG
}

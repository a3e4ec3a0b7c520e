package io.phenixdb.sqltests.judge;

import org.jspecify.annotations.Nullable;

/**
 * The databases of a trial.
 *
 * @param shards whether the database has shards
 * @param onDisk whether the database is in files, has a change feed, and is sometimes reopened
 * @param tuned whether the tuner builds every index that it can think of, beside the statements
 * @param postgresUrl a database of PostgreSQL with pgvector, whose schema {@code public} is
 *     replaced; null to use the reference alone
 */
public record Setup(boolean shards, boolean onDisk, boolean tuned, @Nullable String postgresUrl) {
  /** Every fifth seed has shards, and every seventh has files. */
  public static Setup of(long seed, @Nullable String postgresUrl) {
    return new Setup(seed % 5 == 0, seed % 7 == 3, false, postgresUrl);
  }

  /** The same with the tuner. Its findings depend on timing. */
  public Setup withTuner() {
    return new Setup(shards, onDisk, true, postgresUrl);
  }

  Setup withoutPostgres() {
    return new Setup(shards, onDisk, tuned, null);
  }

  @Override
  public String toString() {
    return (shards ? "shards" : "no shards")
        + (onDisk ? ", on disk" : "")
        + (tuned ? ", auto_tune without thresholds" : "");
  }
}

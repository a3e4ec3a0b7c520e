package io.phenixdb.sqltests.judge;

import org.jspecify.annotations.Nullable;

/**
 * The databases of a trial.
 *
 * @param postgresDialect whether the session has the dialect of the PostgreSQL port
 * @param shards whether the database has shards
 * @param onDisk whether the database is in files, has a change feed, and is sometimes reopened
 * @param tuned whether the tuner builds every index that it can think of, beside the statements
 * @param postgresUrl a database of PostgreSQL with pgvector, whose schema {@code public} is
 *     replaced; null to use the reference alone
 */
public record Setup(
    boolean postgresDialect,
    boolean shards,
    boolean onDisk,
    boolean tuned,
    @Nullable String postgresUrl) {
  /** The dialects take turns. Every fifth seed has shards, and every seventh has files. */
  public static Setup of(long seed, @Nullable String postgresUrl) {
    return new Setup(seed % 2 == 0, seed % 5 == 0, seed % 7 == 3, false, postgresUrl);
  }

  /** The same with the tuner. Its findings depend on timing. */
  public Setup withTuner() {
    return new Setup(postgresDialect, shards, onDisk, true, postgresUrl);
  }

  Setup withoutPostgres() {
    return new Setup(postgresDialect, shards, onDisk, tuned, null);
  }

  @Override
  public String toString() {
    return (postgresDialect ? "PostgreSQL dialect" : "standard dialect")
        + (shards ? ", shards" : "")
        + (onDisk ? ", on disk" : "")
        + (tuned ? ", auto_tune without thresholds" : "");
  }
}

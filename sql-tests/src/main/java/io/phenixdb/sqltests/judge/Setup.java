package io.phenixdb.sqltests.judge;

import org.jspecify.annotations.Nullable;

/**
 * The databases of a trial.
 *
 * @param postgresDialect whether the session has the dialect of the PostgreSQL port
 * @param shards whether all tables are distributed over shards
 * @param postgresUrl a database of PostgreSQL with pgvector, whose schema {@code public} is
 *     replaced; null to use the reference alone
 */
public record Setup(boolean postgresDialect, boolean shards, @Nullable String postgresUrl) {
  /** The dialects take turns, and every fifth seed has shards. */
  public static Setup of(long seed, @Nullable String postgresUrl) {
    return new Setup(seed % 2 == 0, seed % 5 == 0, postgresUrl);
  }

  Setup withoutPostgres() {
    return new Setup(postgresDialect, shards, null);
  }

  @Override
  public String toString() {
    return (postgresDialect ? "PostgreSQL dialect" : "standard dialect")
        + (shards ? ", shards" : "");
  }
}

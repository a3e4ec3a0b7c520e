package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.url.Compatibility;
import io.phenixdb.jdbc.url.ConnectionProperty;
import io.phenixdb.jdbc.value.ReportedTypes;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/**
 * The properties that change how a connection behaves.
 *
 * @param isolation the level that the connection starts with, or null for the database's default
 * @param multiQueries whether one text may hold several statements
 * @param encrypted whether the driver encrypts columns
 */
record ConnectionMode(
    Compatibility compatibility,
    ReportedTypes types,
    @Nullable Integer isolation,
    boolean multiQueries,
    boolean encrypted) {
  /** Adds the properties that follow from others. */
  static void addDefaults(Properties properties) throws SQLException {
    if (!ConnectionProperty.ENCRYPTED_COLUMNS.in(properties).isEmpty()) {
      properties.putIfAbsent(ConnectionProperty.ALLOW_MULTI_QUERIES.propertyName(), "false");
    }
    TimeZone given = ConnectionProperty.TIME_ZONE.zone(properties);
    boolean insists = given != null || Compatibility.of(properties) == Compatibility.POSTGRESQL;
    properties.setProperty(
        insists ? ConnectionProperty.SESSION_ZONE : ConnectionProperty.CLIENT_ZONE,
        Objects.requireNonNullElseGet(given, TimeZone::getDefault).toZoneId().getId());
  }

  /** Reads the properties; 08001 for an invalid value, 0A000 for an unsupported combination. */
  static ConnectionMode of(Properties properties) throws SQLException {

    boolean plain = ConnectionProperty.PLAIN_TYPES.flag(properties);
    boolean multiQueries = ConnectionProperty.ALLOW_MULTI_QUERIES.flag(properties);
    boolean encrypted = !ConnectionProperty.ENCRYPTED_COLUMNS.in(properties).isEmpty();

    if (multiQueries && encrypted) {
      throw SqlErrors.unsupported("allowMultiQueries with encryptedColumns");
    }
    return new ConnectionMode(
        Compatibility.of(properties),
        plain ? ReportedTypes.PLAIN : ReportedTypes.EXACT,
        level(ConnectionProperty.DEFAULT_ISOLATION.in(properties)),
        multiQueries,
        encrypted);
  }

  private static @Nullable Integer level(String name) throws SQLException {
    return switch (name.strip().toLowerCase(Locale.ROOT).replace(' ', '_')) {
      case "" -> null;
      case "read_committed" -> Connection.TRANSACTION_READ_COMMITTED;
      case "repeatable_read" -> Connection.TRANSACTION_REPEATABLE_READ;
      case "serializable" -> Connection.TRANSACTION_SERIALIZABLE;
      default ->
          throw SqlErrors.of(
              "08001",
              "property defaultIsolation is '"
                  + name
                  + "'; it may be read_committed, repeatable_read or serializable");
    };
  }

  /**
   * The error of a batch of this many statements. Where an error aborts the transaction, it undoes
   * the earlier statements too, and its counts say so.
   */
  BatchUpdateException batchFailure(BatchUpdateException failure, int statements) {
    if (!compatibility.abortsOnError()) {
      return failure;
    }
    long[] counts = new long[statements];
    Arrays.fill(counts, Statement.EXECUTE_FAILED);
    BatchUpdateException whole =
        new BatchUpdateException(
            failure.getMessage(),
            failure.getSQLState(),
            failure.getErrorCode(),
            counts,
            failure.getCause());
    whole.setNextException(
        SqlErrors.of(String.valueOf(failure.getSQLState()), String.valueOf(failure.getMessage())));
    return whole;
  }
}

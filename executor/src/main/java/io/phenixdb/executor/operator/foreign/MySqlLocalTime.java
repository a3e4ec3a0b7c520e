package io.phenixdb.executor.operator.foreign;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Lets writes to MySQL run in the server's time zone, so that defaults and triggers store the same
 * local time as for other clients. Reads need UTC. The zone is set as its current offset, in which
 * no time is ambiguous.
 */
final class MySqlLocalTime {
  /** A parameter in UTC for a {@code TIMESTAMP} column, whatever the session's offset is. */
  static final String INSTANT =
      "(CAST(? AS DATETIME(6)) + INTERVAL TIMESTAMPDIFF(SECOND, UTC_TIMESTAMP(), NOW()) SECOND)";

  /** MariaDB accepts no offset above 13 hours. */
  private static final String ENTER =
      """
      SET time_zone = REPLACE(CONCAT('+', TIME_FORMAT(SEC_TO_TIME(LEAST(13 * 3600, TIMESTAMPDIFF(SECOND,
        UTC_TIMESTAMP(), CONVERT_TZ(UTC_TIMESTAMP(), '+00:00', @@global.time_zone)))), '%H:%i')), '+-', '-')
      """;

  private MySqlLocalTime() {}

  static int[] executeBatch(PreparedStatement batch) throws SQLException {
    Connection connection = batch.getConnection();
    try (Statement setting = connection.createStatement()) {
      try {
        setting.execute(ENTER);
        return batch.executeBatch();
      } finally {
        try {
          setting.execute("SET time_zone = '+00:00'");
        } catch (SQLException _) {
          connection.abort(Runnable::run); // It would read wrong times. Its next use fails.
        }
      }
    }
  }
}

package io.phenixdb.migration.source.embedded;

import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.ChangeLog;
import io.phenixdb.migration.source.Snapshot;
import io.phenixdb.migration.source.Source;
import io.phenixdb.migration.source.Standby;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;

/** A database without a change log. One connection reads its snapshot. */
abstract class EmbeddedSource implements Source {
  private static final String NO_LOG = " has no change log";

  private final String product;
  private final String url;
  private final Properties properties;

  EmbeddedSource(String product, String url, Properties properties) {
    this.product = product;
    this.url = url;
    this.properties = properties;
  }

  /** Begins a transaction that keeps its view of the database, and returns its reader. */
  abstract Snapshot.Reader beginSnapshot(SqlConnection connection) throws SQLException;

  final SqlConnection connect() {
    try {
      return new SqlConnection(DriverManager.getConnection(url, properties));
    } catch (SQLException e) {
      throw new MigrationException(
          "cannot open the " + product + " database: " + MigrationException.reason(e), e);
    }
  }

  @Override
  public final String identity() {
    String place = url.split("[;?]", 2)[0];
    return product
        + " database "
        + place.substring(Math.max(place.lastIndexOf('/'), place.lastIndexOf(':')) + 1);
  }

  @Override
  public final Snapshot snapshot(List<Table> tables, int readers, boolean positioned)
      throws SQLException {
    SqlConnection connection = connect();
    try {
      return new Snapshot(List.of(beginSnapshot(connection)), Snapshot.NO_POSITION);
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  @Override
  public final Optional<String> followObstacle(List<Table> tables) {
    return Optional.of(product + NO_LOG);
  }

  @Override
  public final Optional<String> cutoverObstacle(List<Table> tables) {
    return followObstacle(tables);
  }

  @Override
  public final List<String> effects(List<Table> tables) {
    return List.of();
  }

  @Override
  public final ChangeLog changeLog(String migration, List<Table> tables) {
    throw new MigrationException(product + NO_LOG);
  }

  @Override
  public final Standby standby(String migration, List<Table> tables) {
    throw new MigrationException(product + NO_LOG);
  }

  /** PostgreSQL's text of a time of day. The target keeps microseconds. */
  static String text(LocalTime time) {
    if (time.getNano() % 1000 != 0) {
      throw new IllegalArgumentException(time + " is finer than a microsecond; --as-text keeps it");
    }
    return Row.trimFraction(time.format(DateTimeFormatter.ISO_LOCAL_TIME));
  }

  static String text(LocalDateTime timestamp) {
    return withEra(timestamp.toLocalDate(), " " + text(timestamp.toLocalTime()));
  }

  static String text(OffsetDateTime timestamp) {
    OffsetDateTime utc = timestamp.withOffsetSameInstant(ZoneOffset.UTC);
    return withEra(utc.toLocalDate(), " " + text(utc.toLocalTime()) + "+00");
  }

  /** PostgreSQL's text of a date, with a time of day or the empty string. */
  static String withEra(LocalDate date, String time) {
    int year = date.getYear();
    return String.format(
        Locale.ROOT,
        "%04d-%02d-%02d%s%s",
        year > 0 ? year : 1 - year,
        date.getMonthValue(),
        date.getDayOfMonth(),
        time,
        year > 0 ? "" : " BC");
  }
}

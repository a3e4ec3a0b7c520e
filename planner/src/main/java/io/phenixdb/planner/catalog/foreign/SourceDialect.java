package io.phenixdb.planner.catalog.foreign;

import static java.util.stream.Collectors.joining;

import io.phenixdb.storage.column.type.DataType;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The database product of a foreign server, derived from its JDBC URL. */
public enum SourceDialect {
  POSTGRESQL,
  /** MySQL and MariaDB. */
  MYSQL,
  SQLITE,
  H2,
  PHENIXDB,
  /** Any other database. Nothing is pushed down to it but the choice of columns. */
  OTHER;

  /** The dialect of a JDBC URL. */
  public static SourceDialect of(String url) {
    String[] parts = url.split(":", 3);
    return switch (parts.length < 3 ? "" : parts[1]) {
      case "postgresql" -> POSTGRESQL;
      case "mysql", "mariadb" -> MYSQL;
      case "sqlite" -> SQLITE;
      case "h2" -> H2;
      case "phenix" -> PHENIXDB;
      default -> OTHER;
    };
  }

  /** A name in quotes. */
  public String quoted(String name) {
    String quote = this == MYSQL ? "`" : "\"";
    return quote + name.replace(quote, quote + quote) + quote;
  }

  /** A qualified name with each part in quotes. */
  public String quoted(List<String> names) {
    return names.stream().map(this::quoted).collect(joining("."));
  }

  /** Whether the source compares and stores a date, or a timestamp in microseconds, as it is. */
  public boolean holds(DataType type, Object value) {
    long unitsPerDay =
        switch (type.kind()) {
          case DATE -> 1;
          case TIMESTAMP, TIMESTAMP_TZ -> TimeUnit.DAYS.toMicros(1);
          default -> 0;
        };
    if (unitsPerDay == 0 || this == POSTGRESQL || this == PHENIXDB) {
      return true;
    }
    long day = Math.floorDiv((Long) value, unitsPerDay);
    return day >= LocalDate.of(1, 1, 1).toEpochDay()
        && day <= LocalDate.of(9999, 12, 31).toEpochDay();
  }
}

package io.phenixdb.migration.source.embedded;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.ValueKind;
import io.phenixdb.migration.source.Audit;
import io.phenixdb.migration.source.JdbcReader;
import io.phenixdb.migration.source.Snapshot;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** A SQLite file, opened for reading. */
public final class SqliteSource extends EmbeddedSource {
  private static final String READ_ONLY = "1";
  private static final String BUSY_MILLIS = "15000";

  public SqliteSource(String url) {
    super("SQLite", url, properties());
  }

  private static Properties properties() {
    Properties properties = new Properties();
    properties.setProperty("open_mode", READ_ONLY);
    properties.setProperty("busy_timeout", BUSY_MILLIS);
    return properties;
  }

  @Override
  public Schema schema() throws SQLException {
    try (SqlConnection connection = connect()) {
      return new SqliteCatalog(connection).read();
    }
  }

  @Override
  Snapshot.Reader beginSnapshot(SqlConnection connection) throws SQLException {
    connection.jdbc().setAutoCommit(false);
    connection.rows("SELECT COUNT(*) FROM sqlite_master");
    return new Reader(connection, Charset.forName(connection.row("PRAGMA encoding").text(0)));
  }

  @Override
  public List<Sequence.State> states(List<Sequence> sequences) throws SQLException {
    List<Sequence.State> states = new ArrayList<>();
    try (SqlConnection connection = connect()) {
      boolean counters =
          !connection.rows("SELECT 1 FROM sqlite_master WHERE name = 'sqlite_sequence'").isEmpty();
      for (Sequence sequence : sequences) {
        String counter =
            counters
                ? " UNION ALL SELECT seq FROM sqlite_sequence WHERE name = "
                    + SqlText.literal(sequence.source().name())
                : "";
        String sql = "SELECT MAX(n) FROM (SELECT 0 AS n UNION ALL SELECT MAX(_rowid_) FROM %s%s)";
        long last = connection.row(sql.formatted(sequence.source().sql(), counter)).number(0);
        states.add(new Sequence.State(Math.max(last, 1), last > 0));
      }
    }
    return states;
  }

  /** Any column of SQLite can hold any value, so each value is checked against its type. */
  private static final class Reader extends JdbcReader {
    private final Charset encoding;

    Reader(SqlConnection connection, Charset encoding) {
      super(connection);
      this.encoding = encoding;
    }

    @Override
    public Audit audit() {
      return new SqliteAudit(connection);
    }

    /** Only a key of integers can be split. */
    @Override
    public Row bounds(Table table, Column column) throws SQLException {
      String sql = "SELECT MIN(%1$s), MAX(%1$s) FROM %2$s WHERE typeof(%1$s) = 'integer'";
      return connection.row(sql.formatted(quote(column.sourceName()), from(table)));
    }

    /**
     * The driver would replace invalid bytes of a string, so strings come as marked bytes. So do
     * the numbers that become strings.
     */
    @Override
    protected String select(Column column) {
      String real =
          column.type().withoutCollation().equals("text")
              ? "'t' || hex(" + SqliteReals.TEXT + ")"
              : "%1$s";
      return ("CASE typeof(%1$s) WHEN 'text' THEN 't' || hex(%1$s) WHEN 'real' THEN "
              + real
              + " ELSE %1$s END")
          .formatted(quote(column.sourceName()));
    }

    @Override
    protected ValueReader reader(Column column) {
      return (result, index) -> {
        Object value = result.getObject(index);
        if (value instanceof String marked) {
          value = decode(HexFormat.of().parseHex(marked, 1, marked.length()), encoding);
        } else if (value instanceof byte[] bytes
            && column.type().withoutCollation().equals("text")
            && column.type().kind() == ValueKind.EXACT) {
          value = decode(bytes, encoding);
        }
        if (value == null) {
          return null;
        }
        String text = convert(column.type().withoutCollation(), value);
        if (text == null) {
          throw new IllegalArgumentException(
              "'%s' is no value of the type %s; --as-text keeps it"
                  .formatted(Table.abbreviate(plain(value)), column.type().withoutCollation()));
        }
        return text;
      };
    }

    private static String plain(Object value) {
      return value instanceof byte[] bytes ? Row.hex(bytes) : value.toString();
    }

    /** The text for the target, or null if the value is not of the type. */
    private static @Nullable String convert(String type, Object value) {
      boolean integer = value instanceof Integer || value instanceof Long;
      String text = plain(value);
      try {
        return switch (type) {
          case "bigint" -> integer ? text : null;
          case "double precision", "numeric" -> value instanceof Number ? text : null;
          case "boolean" ->
              Map.of("0", "f", "1", "t", "false", "f", "true", "t", "f", "f", "t", "t")
                  .get(text.toLowerCase(Locale.ROOT));
          case "bytea" ->
              value instanceof String
                  ? Row.hex(text.getBytes(StandardCharsets.UTF_8))
                  : value instanceof byte[] ? text : null;
          case "date" ->
              timestamp(text).toLocalTime().equals(LocalTime.MIDNIGHT)
                  ? withEra(timestamp(text).toLocalDate(), "")
                  : null;
          case "time" -> text(timestamp("2000-01-01 " + text).toLocalTime());
          case "timestamp" -> text(timestamp(text));
          default -> text;
        };
      } catch (DateTimeException e) {
        return null;
      }
    }

    /** Reads SQLite's ISO forms. Like SQLite's functions, it converts a time with a zone to UTC. */
    private static LocalDateTime timestamp(String text) {
      String iso =
          text.stripTrailing()
              .toUpperCase(Locale.ROOT)
              .replaceFirst("\\s+(?=[-+Z])", "")
              .replaceFirst("[\\sT]+", "T");
      int time = iso.indexOf('T');
      if (time < 0) {
        return LocalDate.parse(iso).atStartOfDay();
      }
      return iso.endsWith("Z") || iso.indexOf('+', time) > 0 || iso.indexOf('-', time) > 0
          ? OffsetDateTime.parse(iso).withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime()
          : LocalDateTime.parse(iso);
    }
  }
}

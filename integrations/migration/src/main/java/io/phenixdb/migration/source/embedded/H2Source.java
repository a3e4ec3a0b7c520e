package io.phenixdb.migration.source.embedded;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.source.Audit;
import io.phenixdb.migration.source.JdbcReader;
import io.phenixdb.migration.source.Snapshot;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An H2 database of version 2, in a file or on a server. */
public final class H2Source extends EmbeddedSource {

  /** A source whose password applies if the URL has none. */
  public H2Source(String url, @Nullable String password) {
    super("H2", url, properties(url.toUpperCase(Locale.ROOT), password));
  }

  /** H2 refuses a property that its URL has too. */
  private static Properties properties(String url, @Nullable String password) {
    Properties properties = new Properties();
    if (!url.contains(";IFEXISTS=")) {
      properties.setProperty("IFEXISTS", "TRUE");
    }
    if (password != null && !url.contains(";PASSWORD=")) {
      properties.setProperty("password", password);
    }
    return properties;
  }

  @Override
  public Schema schema() throws SQLException {
    try (SqlConnection connection = connect()) {
      return new H2Catalog(connection).read();
    }
  }

  @Override
  Snapshot.Reader beginSnapshot(SqlConnection connection) throws SQLException {
    connection.execute("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SNAPSHOT");
    connection.execute("SET LAZY_QUERY_EXECUTION TRUE");
    connection.jdbc().setAutoCommit(false);
    return new JdbcReader(connection) {
      @Override
      public Audit audit() {
        return new H2Audit(connection);
      }

      @Override
      protected ValueReader reader(Column column) {
        return H2Source.reader(column.type().withoutCollation());
      }
    };
  }

  static JdbcReader.ValueReader reader(String type) {
    if (type.endsWith("[]")) {
      JdbcReader.ValueReader element = reader(type.substring(0, type.length() - 2));
      return (result, index) -> array(result.getArray(index), element);
    }
    return switch (type) {
      case "boolean" -> as(Boolean.class, value -> value ? "t" : "f");
      case "bytea" -> as(byte[].class, Row::hex);
      case "date" -> as(LocalDate.class, date -> withEra(date, ""));
      case "time" -> as(LocalTime.class, EmbeddedSource::text);
      case "timestamp" -> as(LocalDateTime.class, EmbeddedSource::text);
      case "timestamptz" -> as(OffsetDateTime.class, EmbeddedSource::text);
      default -> ResultSet::getString;
    };
  }

  private static <T> JdbcReader.ValueReader as(Class<T> type, Function<T, String> text) {
    return (result, index) -> {
      T value = result.getObject(index, type);
      return value == null ? null : text.apply(value);
    };
  }

  /** PostgreSQL's text of an array, which quotes only the elements that need it. */
  private static @Nullable String array(@Nullable Array array, JdbcReader.ValueReader reader)
      throws SQLException {
    if (array == null) {
      return null;
    }
    StringJoiner text = new StringJoiner(",", "{", "}");
    try (ResultSet elements = array.getResultSet()) {
      while (elements.next()) {
        String element = reader.read(elements, 2);
        if (element == null) {
          text.add("NULL");
        } else if (element.isEmpty()
            || element.equalsIgnoreCase("NULL")
            || element.chars().anyMatch(c -> "{},\"\\ \t\n\r\f\u000B".indexOf(c) >= 0)) {
          text.add('"' + element.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
        } else {
          text.add(element);
        }
      }
    }
    return text.toString();
  }

  /** A sequence has the name of its table if it belongs to an identity column. */
  @Override
  public List<Sequence.State> states(List<Sequence> sequences) throws SQLException {
    String sql =
        """
        SELECT COALESCE(base_value, maximum_value), base_value IS NULL FROM information_schema.sequences
          WHERE sequence_schema = ?1 AND sequence_name = ?2
        UNION ALL SELECT COALESCE(identity_base, identity_maximum), identity_base IS NULL FROM information_schema.columns
          WHERE table_schema = ?1 AND table_name = ?2 AND is_identity = 'YES'\
        """;
    List<Sequence.State> states = new ArrayList<>();
    try (SqlConnection connection = connect()) {
      for (Sequence sequence : sequences) {
        List<Row> found =
            connection.rows(sql, sequence.source().schema(), sequence.source().name());
        Row state = sequence.target().startsWith("'") ? found.getFirst() : found.getLast();
        states.add(new Sequence.State(state.number(0), state.flag(1)));
      }
    }
    return states;
  }
}

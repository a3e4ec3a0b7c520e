package io.phenixdb.server.console;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/**
 * Completes key words, names of tables and of columns. Names are read from the database when the
 * console starts and after each statement that may have changed them. Confined to the terminal's
 * thread.
 */
final class SqlCompletion implements Completer {
  private static final List<String> WORDS =
      List.of(
          ("ALTER ANALYZE AND AS ASC BEGIN BETWEEN BY CASE CAST CHECKPOINT COMMIT COPY COUNT CREATE"
                  + " CROSS DEFAULT DELETE DESC DISTINCT DROP ELSE END EXISTS EXPLAIN FETCH FIRST FOR"
                  + " FOREIGN FROM FULL GRAPH_TABLE GROUP HAVING IN INDEX INNER INSERT INTERSECT INTO"
                  + " IS JOIN KEY LATERAL LEFT LIKE LIMIT MATCH MERGE NOT NULL OFFSET ON OR ORDER"
                  + " OUTER PRIMARY PROPERTY REFERENCES RELEASE RETURNING RIGHT ROLLBACK ROWS ONLY"
                  + " SAVEPOINT SELECT SET SHOW TABLE THEN TIER TRUNCATE UNION UNIQUE UPDATE USING"
                  + " VALUES VECTOR VECTOR_DISTANCE VIEW WHEN WHERE WITH")
              .split(" "));
  private static final int MOST_NAMES = 20_000;

  private final Connection connection;
  private final List<String> commands;
  private final Map<String, Rank> names = new TreeMap<>();
  private boolean stale = true;

  /** What comes first among the candidates. */
  private enum Rank {
    OWN_TABLE,
    COLUMN,
    KEY_WORD,
    SYSTEM_TABLE
  }

  /** Completes names of the database, and those of the console's commands. */
  SqlCompletion(Connection connection, List<String> commands) {
    this.connection = connection;
    this.commands = commands;
  }

  /** Notes that a statement ran which may have changed names. */
  void afterStatement(String sql) {
    String word = sql.strip().split("\\s", 2)[0].toUpperCase(Locale.ROOT);
    stale |= Set.of("CREATE", "DROP", "ALTER", "ROLLBACK", "SET", "USE").contains(word);
  }

  private Map<String, Rank> names() {
    if (stale) {
      stale = false;
      names.clear();
      try {
        DatabaseMetaData metadata = connection.getMetaData();
        String[] own = {"TABLE", "PARTITIONED TABLE", "VIEW"};
        read(metadata.getTables(null, null, "%", own), "TABLE_NAME", Rank.OWN_TABLE);
        String schema = connection.getSchema();
        read(metadata.getColumns(null, schema, "%", "%"), "COLUMN_NAME", Rank.COLUMN);
        read(metadata.getTables(null, null, "%", null), "TABLE_NAME", Rank.SYSTEM_TABLE);
      } catch (SQLException e) {
        // Completion is a convenience: without names the key words are still completed.
        return names;
      }
    }
    return names;
  }

  private void read(ResultSet result, String column, Rank rank) throws SQLException {
    try (result) {
      while (result.next() && names.size() < MOST_NAMES) {
        String name = result.getString(column);
        if (name != null) {
          names.putIfAbsent(name, rank);
        }
      }
    }
  }

  @Override
  public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
    String word = line.word();
    int dot = word.lastIndexOf('.');
    String prefix = dot < 0 ? "" : word.substring(0, dot + 1);
    if (!word.isEmpty() && "!\\.".indexOf(word.charAt(0)) >= 0) {
      commands.forEach(name -> candidates.add(new Candidate(word.charAt(0) + name)));
      return;
    }
    if (dot < 0) {
      boolean lower = !word.isEmpty() && word.equals(word.toLowerCase(Locale.ROOT));
      for (String keyword : WORDS) {
        candidates.add(
            candidate(lower ? keyword.toLowerCase(Locale.ROOT) : keyword, Rank.KEY_WORD));
      }
    }
    names().forEach((name, rank) -> candidates.add(candidate(prefix + name, rank)));
  }

  private static Candidate candidate(String text, Rank rank) {
    return new Candidate(text, text, null, null, null, null, true, rank.ordinal());
  }
}

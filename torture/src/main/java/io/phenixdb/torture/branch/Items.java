package io.phenixdb.torture.branch;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;

/** The tables and indexes of the campaign, and their comparison with the model. Stateless. */
final class Items {
  private Items() {}

  /** The schema has an encryption key of its own where the database is encrypted. */
  static void create(Connection connection, String vectorMethod, boolean sharded)
      throws SQLException {
    if (sharded) {
      execute(connection, "ALTER DATABASE ADD SHARDS 2");
    }
    execute(
        connection,
        "CREATE TABLE clock (changes INT NOT NULL)",
        "INSERT INTO clock VALUES (0)",
        "CREATE SCHEMA shop",
        "CREATE TABLE shop.item (id INT PRIMARY KEY, version INT, words VARCHAR,"
            + " embedding VECTOR(4), parent INT, extra INT DEFAULT 0)"
            + (sharded ? " DISTRIBUTED BY (id)" : ""),
        "CREATE INDEX ON shop.item (version)",
        "CREATE VECTOR INDEX ON shop.item (embedding) USING "
            + vectorMethod
            + " DISTANCE EUCLIDEAN",
        "CREATE FULLTEXT INDEX item_words ON shop.item (words) WITH (language = 'simple')",
        """
        CREATE PROPERTY GRAPH shop.chain
          VERTEX TABLES (shop.item KEY (id) LABEL item PROPERTIES (id))
          EDGE TABLES (shop.item AS step KEY (id) SOURCE KEY (id) REFERENCES item (id)
            DESTINATION KEY (parent) REFERENCES item (id) LABEL step NO PROPERTIES)\
        """);
  }

  static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** The rows of a query, with a blank between the values. */
  static List<String> query(Connection connection, String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      int width = result.getMetaData().getColumnCount();
      while (result.next()) {
        List<String> values = new ArrayList<>();
        for (int column = 1; column <= width; column++) {
          values.add(result.getString(column));
        }
        rows.add(String.join(" ", values));
      }
    }
    return rows;
  }

  /** How many changes a database has. */
  static int changes(Connection connection) throws SQLException {
    return Integer.parseInt(query(connection, "SELECT changes FROM clock").getFirst());
  }

  /** Throws an {@link AssertionError} unless a scan and each index find the rows of a history. */
  static void compare(Connection connection, List<Change> history, Random random)
      throws SQLException {
    Change.Rows model = new Change.Rows(history);
    SortedMap<Integer, Integer> versions = model.versions;
    List<String> rows = new ArrayList<>();
    List<String> edges = new ArrayList<>();
    versions.forEach((id, version) -> {
      rows.add(id + " " + version + " " + model.extra);
      if (versions.containsKey(Change.parent(id, version))) {
        edges.add(id + " " + Change.parent(id, version));
      }
    });
    expect(connection, "SELECT changes FROM clock", List.of("" + history.size()));
    expect(connection, "SELECT id, version, extra FROM shop.item ORDER BY id", rows);
    expect(
        connection,
        "SELECT a, b FROM GRAPH_TABLE (shop.chain MATCH (x)-[IS step]->{1,1}(y)"
            + " COLUMNS (x.id AS a, y.id AS b)) ORDER BY a",
        edges);
    if (!versions.isEmpty()) {
      compareSearches(
          connection,
          versions,
          List.copyOf(versions.keySet()).get(random.nextInt(versions.size())));
    }
    expect(connection, "CHECK DATABASE", List.of());
  }

  private static void compareSearches(
      Connection connection, SortedMap<Integer, Integer> versions, int id) throws SQLException {
    int version = Objects.requireNonNull(versions.get(id));
    List<String> alike =
        versions.entrySet().stream()
            .filter(row -> row.getValue() == version)
            .map(row -> "" + row.getKey())
            .toList();
    String ids = "SELECT id FROM shop.item WHERE %s ORDER BY id";
    expect(connection, ids.formatted("id = " + id), List.of("" + id));
    expect(connection, ids.formatted("version = " + version), alike);
    expect(connection, ids.formatted("MATCH (words) AGAINST ('word" + version + "')"), alike);
    // The search is approximate, but it must fill its limit, and only with rows of this database.
    List<String> near =
        query(
            connection,
            "SELECT id, version FROM shop.item ORDER BY embedding <-> (SELECT embedding FROM shop.item WHERE id = %s) LIMIT 5"
                .formatted(id));
    long own =
        versions.entrySet().stream()
            .filter(row -> near.contains(row.getKey() + " " + row.getValue()))
            .count();
    if (own != Math.min(5, versions.size())) {
      throw new AssertionError("a search near row " + id + " returned " + near);
    }
  }

  private static void expect(Connection connection, String sql, List<String> expected)
      throws SQLException {
    List<String> found = query(connection, sql);
    if (!found.equals(expected)) {
      int same = Arrays.mismatch(found.toArray(), expected.toArray());
      throw new AssertionError(
          "%s: after %s equal rows come %s, not %s"
              .formatted(
                  sql,
                  same,
                  found.stream().skip(same).limit(3).toList(),
                  expected.stream().skip(same).limit(3).toList()));
    }
  }
}

package io.phenixdb.documents;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A table of documents with a vector index: {@code (id VARCHAR PRIMARY KEY, text VARCHAR, metadata
 * JSON, embedding VECTOR(dimension))}. An ordinary table: other statements may join it, and what
 * they commit is found at once.
 *
 * <p>Thread-safe.
 */
public final class DocumentTable {
  private static final String COLUMNS = "id, text, metadata, embedding";
  private static final int LEAST_CANDIDATES = 100;

  private final Connections connections;
  private final String table;

  /**
   * The documents in a table, which {@link #create} makes when it is not there.
   *
   * @param table its name, perhaps with a schema: letters, digits, underscores and one dot
   */
  public DocumentTable(Connections connections, String table) {
    this.connections = connections;
    this.table = PlainNames.checked(table);
  }

  /** Creates the table and its index where they are missing. */
  public void create(int dimension) throws SQLException {
    String index = indexName("embedding");
    connections.write(connection -> {
      try (Statement statement = connection.createStatement()) {
        statement.execute(
            "CREATE TABLE IF NOT EXISTS "
                + table
                + " (id VARCHAR PRIMARY KEY, text VARCHAR, metadata JSON, embedding VECTOR("
                + dimension
                + ") NOT NULL)");
        statement.execute(
            "CREATE VECTOR INDEX IF NOT EXISTS "
                + index
                + " ON "
                + table
                + " (embedding) DISTANCE COSINE");
      }
    });
  }

  /** Creates the full-text index that {@link #searchHybrid} needs, where it is missing. */
  public void indexWords(String language) throws SQLException {
    connections.write(connection -> {
      try (Statement statement = connection.createStatement()) {
        statement.execute(
            "CREATE FULLTEXT INDEX IF NOT EXISTS %s ON %s (text) WITH (language = '%s')"
                .formatted(indexName("words"), table, language.replace("'", "''")));
      }
    });
  }

  private String indexName(String end) {
    return simpleName() + '_' + end;
  }

  /** The table's name without its schema. */
  public String simpleName() {
    return table.substring(table.indexOf('.') + 1);
  }

  /** Stores documents; one with a known id replaces the old one. */
  public void put(Collection<StoredDocument> documents) throws SQLException {
    String sql =
        "INSERT INTO "
            + table
            + " ("
            + COLUMNS
            + ") VALUES (?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET text = EXCLUDED.text,"
            + " metadata = EXCLUDED.metadata, embedding = EXCLUDED.embedding";
    connections.write(connection -> {
      try (PreparedStatement insert = connection.prepareStatement(sql)) {
        for (StoredDocument document : documents) {
          insert.setString(1, document.id());
          insert.setString(2, document.text());
          insert.setString(3, document.metadata());
          insert.setObject(4, document.embedding());
          insert.addBatch();
        }
        insert.executeBatch();
      }
    });
  }

  /**
   * The documents nearest to a query, the nearest first.
   *
   * @param count the most to return; there are as many whenever this many pass the filter
   * @param greatestDistance cosine distance beyond which a document does not count
   */
  public List<FoundDocument> search(
      float[] query, int count, double greatestDistance, @Nullable MetadataFilter filter)
      throws SQLException {
    String sql =
        "SELECT "
            + COLUMNS
            + ", embedding <=> ? AS distance FROM "
            + table
            + (filter == null ? "" : " WHERE " + filter.sql())
            + " ORDER BY distance LIMIT ?";
    return connections.read(connection -> {
      try (PreparedStatement search = connection.prepareStatement(sql)) {
        search.setObject(1, query);
        int next = bind(search, 2, filter);
        search.setInt(next, count);
        return within(greatestDistance, search);
      }
    });
  }

  /**
   * The nearest of the documents that a graph connects to the nearest ones, in one statement.
   *
   * @param count the most to return, seeds included
   * @param greatestDistance cosine distance beyond which a document is not returned
   * @param filter applies to the seeds and to the results
   */
  public List<FoundDocument> searchGraph(
      float[] query,
      GraphExpansion expansion,
      int count,
      double greatestDistance,
      @Nullable MetadataFilter filter)
      throws SQLException {
    String sql =
        ("WITH phenix_seed AS (SELECT id FROM %s%s ORDER BY embedding <=> ? LIMIT ?)"
                + " SELECT %s, embedding <=> ? AS distance FROM (%s) AS documents%2$s"
                + " ORDER BY distance, id LIMIT ?")
            .formatted(
                table,
                filter == null ? "" : " WHERE " + filter.sql(),
                COLUMNS,
                expansion.reached());
    return connections.read(connection -> {
      try (PreparedStatement search = connection.prepareStatement(sql)) {
        int next = bind(search, 1, filter);
        search.setObject(next++, query);
        search.setInt(next++, expansion.seeds());
        search.setObject(next++, query);
        for (Object value : expansion.parameters()) {
          search.setObject(next++, value);
        }
        search.setInt(bind(search, next, filter), count);
        return within(greatestDistance, search);
      }
    });
  }

  private static List<FoundDocument> within(double greatestDistance, PreparedStatement search)
      throws SQLException {
    List<FoundDocument> found = new ArrayList<>();
    try (ResultSet rows = search.executeQuery()) {
      while (rows.next() && rows.getDouble(5) <= greatestDistance) {
        found.add(found(rows));
      }
    }
    return found;
  }

  private static FoundDocument found(ResultSet row) throws SQLException {
    StoredDocument document =
        new StoredDocument(
            row.getString(1),
            row.getObject(4, float[].class),
            row.getString(2),
            Objects.requireNonNullElse(row.getString(3), "{}"));
    return new FoundDocument(document, row.getDouble(5));
  }

  /**
   * The documents that fit a question best by its words and by its meaning, the best first.
   *
   * @param count the most to return; there are as many whenever this many pass the filter
   * @param leastScore below which a document does not count
   */
  public List<RankedDocument> searchHybrid(
      String words, float[] meaning, int count, double leastScore, @Nullable MetadataFilter filter)
      throws SQLException {
    // A first place is worth a sixth of its weight.
    String sql =
        "SELECT "
            + COLUMNS
            + ", embedding <=> ?, HYBRID_RANK(MATCH (text) AGAINST (?), embedding <=> ?, K => 5,"
            + " WEIGHTS => ARRAY[3.6, 2.4], CANDIDATES => ?) AS score FROM "
            + table
            + (filter == null ? "" : " WHERE " + filter.sql())
            + " ORDER BY score DESC, id LIMIT ?";
    return connections.read(connection -> {
      try (PreparedStatement search = connection.prepareStatement(sql)) {
        search.setObject(1, meaning);
        search.setString(2, words);
        search.setObject(3, meaning);
        search.setInt(4, Math.max(count, LEAST_CANDIDATES));
        search.setInt(bind(search, 5, filter), count);
        List<RankedDocument> ranked = new ArrayList<>();
        try (ResultSet rows = search.executeQuery()) {
          while (rows.next() && rows.getDouble(6) >= leastScore) {
            ranked.add(new RankedDocument(found(rows), rows.getDouble(6)));
          }
        }
        return ranked;
      }
    });
  }

  /** Removes documents; ids that are not there are left out. */
  public void remove(Collection<String> ids) throws SQLException {
    connections.write(connection -> {
      try (PreparedStatement delete =
          connection.prepareStatement("DELETE FROM " + table + " WHERE id = ?")) {
        for (String id : ids) {
          delete.setString(1, id);
          delete.addBatch();
        }
        delete.executeBatch();
      }
    });
  }

  /** Removes the documents that a filter holds for, or all. */
  public void removeWhere(@Nullable MetadataFilter filter) throws SQLException {
    String sql = "DELETE FROM " + table + (filter == null ? "" : " WHERE " + filter.sql());
    connections.write(connection -> {
      try (PreparedStatement delete = connection.prepareStatement(sql)) {
        bind(delete, 1, filter);
        delete.executeUpdate();
      }
    });
  }

  private static int bind(PreparedStatement statement, int first, @Nullable MetadataFilter filter)
      throws SQLException {
    int next = first;
    for (Object value : filter == null ? List.of() : filter.parameters()) {
      statement.setObject(next++, value);
    }
    return next;
  }
}

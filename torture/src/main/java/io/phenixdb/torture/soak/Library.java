package io.phenixdb.torture.soak;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Documents that are edited and searched by vector, by text and along the links of a ring. */
final class Library {
  private static final int DOCUMENTS = 20_000;
  private static final int DIMENSION = 16;
  private static final String RANDOM_VECTOR =
      "CAST(ARRAY["
          + String.join(", ", Collections.nCopies(DIMENSION, "random()"))
          + "] AS VECTOR("
          + DIMENSION
          + "))";
  private static final Duration PAUSE = Duration.ofMillis(20);

  private Library() {}

  static void create(Request request, boolean shards) throws SQLException {
    request.runLines(
        """
        CREATE TABLE doc (id INT PRIMARY KEY, tenant INT, body TEXT, embedding VECTOR(%2$s)) %1$s
        INSERT INTO doc SELECT n, n %% %3$s, 'title' || n || ' draft', %4$s FROM generate_series(0, %5$s - 1) g(n)
        CREATE VECTOR INDEX ON doc (embedding) DISTANCE EUCLIDEAN
        CREATE FULLTEXT INDEX ON doc (body)
        CREATE TABLE link (id INT PRIMARY KEY REFERENCES doc, target INT NOT NULL REFERENCES doc) %1$s
        INSERT INTO link SELECT id, (id + 1) %% %5$s FROM doc
        CREATE PROPERTY GRAPH web VERTEX TABLES (doc KEY (id)) EDGE TABLES (link KEY (id) SOURCE KEY (id) REFERENCES doc (id) DESTINATION KEY (target) REFERENCES doc (id))
        """
            .formatted(
                shards ? "DISTRIBUTED BY (id)" : "",
                DIMENSION,
                Ledger.TENANTS,
                RANDOM_VECTOR,
                DOCUMENTS));
  }

  static List<Task> tasks() {
    return List.of(
        new Task("edit and text search", 1, PAUSE, Library::edit),
        new Task("vector search", 1, PAUSE, Library::nearest),
        new Task("graph search", 1, PAUSE, Library::walk));
  }

  private static void edit(Request request) throws SQLException {
    int id = request.random().nextInt(DOCUMENTS);
    String word = "word" + request.random().nextLong(Long.MAX_VALUE);
    request.begin();
    request.expect(
        1,
        "UPDATE doc SET body = ?, embedding = " + RANDOM_VECTOR + " WHERE id = ?",
        "title" + id + " " + word,
        id);
    request.expect(1, "DELETE FROM link WHERE id = ?", id);
    request.expect(1, "INSERT INTO link VALUES (?, ?)", id, (id + 1) % DOCUMENTS);
    request.commit();
    for (String term : List.of(word, "title" + id)) {
      request.expect(id, "SELECT id FROM doc WHERE MATCH (body) AGAINST (?)", term);
    }
  }

  /** The search is approximate, but it must find ten different rows that pass its filter. */
  private static void nearest(Request request) throws SQLException {
    int tenants = request.random().nextInt(1, Ledger.TENANTS);
    request.expect(
        10,
        """
        SELECT count(DISTINCT id) FILTER (WHERE id % ? < ?) FROM (SELECT id FROM doc WHERE tenant < ?
          ORDER BY embedding <-> (SELECT embedding FROM doc WHERE id = ?) LIMIT 10) nearest
        """,
        Ledger.TENANTS,
        tenants,
        tenants,
        request.random().nextInt(DOCUMENTS));
  }

  private static void walk(Request request) throws SQLException {
    int id = request.random().nextInt(DOCUMENTS);
    request.expect(
        (id + 20) % DOCUMENTS,
        "SELECT id FROM GRAPH_TABLE (web MATCH (a WHERE a.id = ?)-[]->{20}(b) COLUMNS (b.id AS id))",
        id);
  }
}

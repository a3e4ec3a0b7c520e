package io.phenixdb.benchmarks.vector;

import io.phenixdb.benchmarks.engine.SqlEngine;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** The table of vectors that vector benchmarks use, and its index. */
public final class VectorTable {
  private static final int BATCH_ROWS = 1_000;

  private VectorTable() {}

  /** Creates the table and inserts vectors, numbered from zero, in one transaction. */
  public static void create(Connection connection, float[][] vectors) throws SQLException {
    SqlEngine.execute(
        connection,
        "CREATE TABLE sample (id INT PRIMARY KEY, embedding VECTOR("
            + vectors[0].length
            + ") NOT NULL)");
    connection.setAutoCommit(false);
    try (PreparedStatement statement =
        connection.prepareStatement("INSERT INTO sample (id, embedding) VALUES (?, ?)")) {
      for (int id = 0; id < vectors.length; id++) {
        statement.setInt(1, id);
        statement.setObject(2, vectors[id]);
        statement.addBatch();
        if ((id + 1) % BATCH_ROWS == 0 || id + 1 == vectors.length) {
          statement.executeBatch();
        }
      }
      connection.commit();
    } finally {
      connection.setAutoCommit(true);
    }
  }

  /** The search for the nearest vectors. */
  static PreparedStatement select(Connection connection, int neighbours) throws SQLException {
    return connection.prepareStatement(
        "SELECT id FROM sample ORDER BY embedding <-> ? LIMIT " + neighbours);
  }

  /** The numbers of the vectors that a search finds, which must be as many as it asks for. */
  static int[] ids(PreparedStatement select, float[] query, int neighbours) throws SQLException {
    select.setObject(1, query);
    int[] ids = new int[neighbours];
    int count = 0;
    try (ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        ids[count++] = rows.getInt(1);
      }
    }
    if (count != neighbours) {
      throw new IllegalStateException("a search found " + count + " rows");
    }
    return ids;
  }

  /** Creates the index for Euclidean distance. */
  public static void createIndex(Connection connection) throws SQLException {
    SqlEngine.execute(
        connection,
        "CREATE VECTOR INDEX sample_embedding ON sample (embedding) USING RPI"
            + " DISTANCE EUCLIDEAN WITH TARGET ACCURACY 95");
  }
}

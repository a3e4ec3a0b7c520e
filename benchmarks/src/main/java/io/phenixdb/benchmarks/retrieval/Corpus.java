package io.phenixdb.benchmarks.retrieval;

import io.phenixdb.benchmarks.text.GeneratedTexts;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.Distances;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.IntFunction;
import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyOutputStream;

/**
 * Chunks of documents, and the exact distances of some queries to them. A chunk's topic is the
 * nearest of 50 fixed vectors, so a filter on it correlates with the vectors.
 */
final class Corpus {
  static final int CHUNKS_A_DOCUMENT = 10;
  static final int TENANTS = 500;
  static final int TOPICS = 50;
  static final int LANGUAGES = 20;

  /** The queries whose recall is measured. */
  static final int JUDGED_QUERIES = 100;

  /** The first block of vectors holds the queries and the topics. */
  static final int BLOCK_ROWS = 1_000;

  private final int rows;
  private final IntFunction<float[][]> blocks;
  private final float[][] queries;
  private final float[][] distances;
  private final byte[] topics;
  private float[][] block = {};
  private int blockNumber;

  /**
   * A corpus of unit vectors.
   *
   * @param blocks gives {@link #BLOCK_ROWS} vectors for each number
   */
  Corpus(int rows, IntFunction<float[][]> blocks) {
    this.rows = rows;
    this.blocks = blocks;
    this.queries = blocks.apply(0);
    this.distances = new float[JUDGED_QUERIES][rows];
    this.topics = new byte[rows];
  }

  int rows() {
    return rows;
  }

  float[] query(int number) {
    return queries[number % (BLOCK_ROWS - TOPICS)];
  }

  /** The cosine distance of each chunk to a judged query, once the corpus is loaded. */
  float[] distances(int query) {
    return distances[query];
  }

  int topic(int chunk) {
    return topics[chunk];
  }

  static int document(int chunk) {
    return chunk / CHUNKS_A_DOCUMENT;
  }

  void load(Connection connection) throws SQLException, IOException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE EXTENSION IF NOT EXISTS vector;
          CREATE TABLE collection (id int PRIMARY KEY, name text);
          INSERT INTO collection VALUES (0, 'first'), (1, 'second');
          CREATE TABLE topic (id int PRIMARY KEY, name text);
          INSERT INTO topic SELECT n, 't' || n FROM generate_series(0, %s) AS g(n);
          CREATE TABLE doc (id int PRIMARY KEY, tenant int, language int, title text);
          INSERT INTO doc SELECT n, n %% %s, n %% %s, 'document ' || n FROM generate_series(0, %s) AS g(n);
          CREATE INDEX ON doc (tenant);
          CREATE TABLE chunk (id int PRIMARY KEY, doc int, tenant int, topic int, collection int,
            body text, metadata jsonb, e vector(%s))
          """
              .formatted(TOPICS - 1, TENANTS, LANGUAGES, document(rows), queries[0].length));
      copy(connection, 0, rows);
      for (String column : List.of("doc", "tenant", "topic")) {
        statement.execute("CREATE INDEX ON chunk (" + column + ")");
      }
      statement.execute("ANALYZE");
    }
  }

  /** Adds the chunks of a range of ids in one transaction. */
  void copy(Connection connection, int from, int to) throws SQLException, IOException {
    GeneratedTexts texts = new GeneratedTexts(from, false);
    try (DataOutputStream out =
        new DataOutputStream(
            new PGCopyOutputStream(
                connection.unwrap(PGConnection.class), "COPY chunk FROM STDIN (FORMAT binary)"))) {
      out.write("PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1));
      out.writeLong(0);
      for (int id = from; id < to; id++) {
        write(out, id, texts.next(), vector(id));
      }
      out.writeShort(-1);
    }
  }

  private float[] vector(int id) {
    int number = 1 + id / BLOCK_ROWS;
    if (blockNumber != number) {
      blockNumber = number;
      block = blocks.apply(number);
    }
    return block[id % BLOCK_ROWS];
  }

  private void write(DataOutputStream out, int id, String body, float[] vector) throws IOException {
    int topic = nearestTopic(vector);
    for (int query = 0; id < rows && query < JUDGED_QUERIES; query++) {
      distances[query][id] = distance(queries[query], vector);
      topics[id] = (byte) topic;
    }
    int document = document(id % rows);
    String metadata =
        "\1{\"language\": \"l%s\", \"page\": %s, \"user_id\": \"u%s\"}"
            .formatted(document % LANGUAGES, id, document % TENANTS);
    int[] numbers = {id, document, document % TENANTS, topic, document / LANGUAGES % 2};
    ByteBuffer components = ByteBuffer.allocate(Float.BYTES * (1 + vector.length));
    components.putShort((short) vector.length).putShort((short) 0).asFloatBuffer().put(vector);
    List<byte[]> others =
        List.of(
            body.getBytes(StandardCharsets.UTF_8),
            metadata.getBytes(StandardCharsets.UTF_8),
            components.array());
    out.writeShort(numbers.length + others.size());
    for (int number : numbers) {
      out.writeInt(Integer.BYTES);
      out.writeInt(number);
    }
    for (byte[] value : others) {
      out.writeInt(value.length);
      out.write(value);
    }
  }

  private int nearestTopic(float[] vector) {
    int nearest = 0;
    float least = Float.MAX_VALUE;
    for (int topic = 0; topic < TOPICS; topic++) {
      float distance = distance(queries[BLOCK_ROWS - 1 - topic], vector);
      if (distance < least) {
        least = distance;
        nearest = topic;
      }
    }
    return nearest;
  }

  /** The cosine distance of two unit vectors. */
  static float distance(float[] left, float[] right) {
    return (float) (1 + Distances.distance(Distance.DOT, left, 0, right, 0, left.length));
  }
}

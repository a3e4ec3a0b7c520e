package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An index for each tenant costs about as much as one for all. The log has the CPU times. */
@Tag("long")
class TenantIndexesTest {
  private static final int TENANTS = 500;
  private static final int DIMENSION = 384;
  private static final int ROWS = 10_000;
  private static final int SINGLE_ROWS = 500;
  private static final String NEAREST =
      "SELECT id FROM chunk WHERE tenant = ? ORDER BY e <-> CAST(? AS vector) LIMIT 5";

  @TempDir private Path folder;

  /** How the tenants are indexed. */
  enum Design {
    ONE_INDEX,
    PARTIAL_INDEXES,
    PARTITIONS
  }

  private static float[] vector(int id, int dimension) {
    Random random = new Random(id * 7_919L);
    float[] vector = new float[dimension];
    for (int i = 0; i < dimension; i++) {
      vector[i] = random.nextFloat();
    }
    return vector;
  }

  private Connection open() throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder);
  }

  private static void create(Connection connection, Design design) throws SQLException {
    Sql.execute(
        connection,
        "CREATE TABLE chunk (id INT, tenant INT, e vector(%d))%s"
            .formatted(
                DIMENSION, design == Design.PARTITIONS ? " PARTITION BY LIST (tenant)" : ""));
    String template =
        switch (design) {
          case ONE_INDEX -> "CREATE INDEX ON chunk USING hnsw (e vector_l2_ops)";
          case PARTIAL_INDEXES ->
              "CREATE INDEX ON chunk USING hnsw (e vector_l2_ops) WHERE tenant = #";
          case PARTITIONS ->
              "CREATE TABLE chunk_# PARTITION OF chunk FOR VALUES IN (#);\n"
                  + "CREATE INDEX ON chunk_# USING hnsw (e vector_l2_ops)";
        };
    for (int tenant = 0; tenant < (design == Design.ONE_INDEX ? 1 : TENANTS); tenant++) {
      Sql.execute(connection, template.replace("#", Integer.toString(tenant)));
    }
  }

  private static void insert(Connection connection, int from, int to, int batchRows)
      throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO chunk VALUES (?, ?, ?)")) {
      for (int id = from; id < to; id++) {
        insert.setInt(1, id);
        insert.setInt(2, id % TENANTS);
        insert.setObject(3, vector(id, DIMENSION));
        insert.addBatch();
        if ((id + 1) % batchRows == 0) {
          insert.executeBatch();
        }
      }
    }
  }

  private static void search(Connection connection) throws SQLException {
    for (int id = 0; id < 1_000; id++) {
      List<String> found = Sql.rows(connection, NEAREST, id % TENANTS, vector(id, DIMENSION));
      assertEquals(Integer.toString(id), found.getFirst());
      assertEquals(
          Collections.nCopies(5, id % TENANTS),
          found.stream().map(each -> Integer.parseInt(each) % TENANTS).toList());
    }
  }

  private static long cpuMillis() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
            .getProcessCpuTime()
        / 1_000_000;
  }

  private long diskBytes() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> Files.isRegularFile(file) && !file.startsWith(folder.resolve("wal")))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }

  @ParameterizedTest
  @EnumSource
  void fiveHundredTenantsTakeLittleMoreThanTheirVectors(Design design) throws Exception {
    List<Long> times = new ArrayList<>(List.of(cpuMillis()));
    try (Connection connection = open()) {
      create(connection, design);
      times.add(cpuMillis());
      insert(connection, 0, ROWS - SINGLE_ROWS, 500);
      times.add(cpuMillis());
      insert(connection, ROWS - SINGLE_ROWS, ROWS, 1);
      times.add(cpuMillis());
      search(connection);
      times.add(cpuMillis());
    }
    try (Connection connection = open()) {
      times.add(cpuMillis());
      assertEquals(
          List.of("" + ROWS), Sql.rows(connection, "SELECT sum(entries) FROM sys.vector_indexes"));
      search(connection);
    }
    double ratio = (double) diskBytes() / ROWS / DIMENSION / Float.BYTES;
    System.out.printf(
        "%s: %.3f times the raw size; CPU ms to create, load, insert singly, search, reopen: %s%n",
        design,
        ratio,
        IntStream.range(1, times.size()).mapToObj(i -> times.get(i) - times.get(i - 1)).toList());
    assertTrue(ratio <= 1.3, "the ratio is " + ratio);
  }

  @Test
  void aParameterSelectsTheIndexOfAHashPartitionAlsoAfterARestart() throws SQLException {
    String nearest = NEAREST.replace("AS vector", "AS vector(8)");
    String words = "SELECT count(*) FROM chunk WHERE tenant = ? AND MATCH (body) AGAINST ('w3')";
    try (Connection connection = open()) {
      Sql.execute(
          connection,
          "CREATE TABLE chunk (id INT, tenant BIGINT, body TEXT, e vector(8)) PARTITION BY HASH (tenant)");
      for (int remainder = 0; remainder < 3; remainder++) {
        Sql.execute(
            connection,
            "CREATE TABLE chunk_# PARTITION OF chunk FOR VALUES WITH (MODULUS 3, REMAINDER #)"
                .replace("#", "" + remainder));
      }
      Sql.execute(
          connection,
          """
          INSERT INTO chunk SELECT n, n % 4, 'w' || n % 5, CAST(ARRAY[n, n % 7, n % 11, n % 13, 0, 0, 0, 1] AS vector(8))
            FROM generate_series(0, 23999) AS g (n)\
          """);
      for (int remainder = 0; remainder < 3; remainder++) {
        Sql.execute(
            connection,
            "CREATE VECTOR INDEX ON chunk_# (e);\nCREATE FULLTEXT INDEX ON chunk_# (body)"
                .replace("#", "" + remainder));
      }
      Sql.execute(connection, "CHECKPOINT;\nDELETE FROM chunk WHERE id < 20");
    }
    try (Connection connection = open()) {
      for (int tenant = 0; tenant < 4; tenant++) {
        int id = 4_000 + tenant;
        float[] query = {id, id % 7, id % 11, id % 13, 0, 0, 0, 1};
        assertEquals("" + id, Sql.rows(connection, nearest, tenant, query).getFirst());
        // Without an index, each of the tenant's rows would be ranked.
        String plan = Sql.analyzed(connection, nearest, tenant, query);
        assertTrue(plan.contains("re-ranked") && !plan.contains("5,995 re-ranked"), plan);
        assertEquals(List.of("1199"), Sql.rows(connection, words, tenant));
        assertTrue(Sql.rowsRead(Sql.analyzed(connection, words, tenant)) < 5_000);
      }
      assertEquals(List.of(), Sql.rows(connection, "CHECK DATABASE"));
    }
  }
}

package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Search indexes and files keep what an idle transaction sees, and not the versions after it. */
class IdleSnapshotsTest {
  private static final int KEYS = 40;

  @TempDir private Path folder;
  private final List<Connection> connections = new ArrayList<>();
  private final Map<Integer, Job> jobs = new TreeMap<>();

  private record Job(int id, int version, int position) {}

  private record Reader(Connection connection, List<Job> sees) {}

  private Connection open() throws SQLException {
    connections.add(DriverManager.getConnection("jdbc:phenix:" + folder));
    return connections.getLast();
  }

  @AfterEach
  void closeAll() throws SQLException {
    for (Connection connection : connections) {
      connection.close();
    }
  }

  private Connection create(String method) throws SQLException {
    return create(method, 0);
  }

  private Connection create(String method, int shards) throws SQLException {
    Connection writer = open();
    if (shards > 0) {
      Answers.run(
          writer,
          "ALTER DATABASE ADD SHARDS " + shards,
          "ALTER SYSTEM SET distribute_new_tables = on");
    }
    Answers.run(
        writer,
        "SET synchronous_commit = off",
        "CREATE TABLE job (id INT PRIMARY KEY, version INT, words VARCHAR, v VECTOR(2))",
        "CREATE VECTOR INDEX near ON job (v) USING " + method,
        "CREATE FULLTEXT INDEX ON job (words)",
        """
        CREATE PROPERTY GRAPH loops VERTEX TABLES (job KEY (id) PROPERTIES (version))
          EDGE TABLES (job AS again KEY (id) SOURCE KEY (id) REFERENCES job (id)
            DESTINATION KEY (id) REFERENCES job (id) NO PROPERTIES)
        """);
    for (int id = 0; id < KEYS; id++) {
      put(writer, new Job(id, id, id));
    }
    return writer;
  }

  private void put(Connection writer, Job job) throws SQLException {
    jobs.put(job.id, job);
    Answers.run(
        writer,
        """
        INSERT INTO job VALUES (%s, %s, 'job', '[%s,0]')
        ON CONFLICT (id) DO UPDATE SET version = excluded.version, v = excluded.v
        """
            .formatted(job.id, job.version, job.position));
  }

  private Reader idleReader() throws SQLException {
    Reader reader = new Reader(open(), List.copyOf(jobs.values()));
    Answers.run(reader.connection, "BEGIN ISOLATION LEVEL REPEATABLE READ");
    check(reader);
    return reader;
  }

  private static List<String> versions(Stream<Job> jobs) {
    return jobs.map(job -> job.version + " | ").toList();
  }

  private static void check(Reader reader) throws SQLException {
    List<String> all = versions(reader.sees.stream().sorted(Comparator.comparing(Job::version)));
    for (String source :
        List.of(
            "job",
            "job WHERE MATCH (words) AGAINST ('job')",
            "GRAPH_TABLE (loops MATCH (a)-[]->{2,2}(b) COLUMNS (b.version))")) {
      String sql = "SELECT version FROM " + source + " ORDER BY version";
      assertEquals(all, Answers.rows(reader.connection, sql), sql);
    }
    assertEquals(
        versions(reader.sees.stream().sorted(Comparator.comparing(Job::position))),
        Answers.rows(
            reader.connection, "SELECT version FROM job ORDER BY v <-> '[-1,0]' LIMIT 100"));
  }

  private long segmentFiles() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("tables"))) {
      return files.filter(file -> file.toString().endsWith(".seg")).count();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void anIndexDoesNotGrowBehindAnIdleTransaction(int shards) throws SQLException {
    Connection writer = create("RPI", shards);
    Reader old = idleReader();
    for (int round = 1; round <= 12; round++) {
      Answers.run(writer, "UPDATE job SET version = version + 100");
      Answers.run(writer, "UPDATE job SET v = ARRAY[version, 0]", "CHECKPOINT");
    }
    Answers.run(writer, "DELETE FROM job", "CHECKPOINT");

    assertEquals(
        List.of(KEYS + " | "), Answers.rows(writer, "SELECT entries FROM sys.vector_indexes"));

    check(old);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aSerializableTransactionKeepsFewVersionsAndFailsOnceItHasLostSome(int shards)
      throws SQLException {
    Connection writer = create("RPI", shards);
    Connection early = open();
    Connection late = open();
    Answers.run(writer, "CREATE TABLE log (n INT PRIMARY KEY)");
    String[] begin = {
      "BEGIN ISOLATION LEVEL SERIALIZABLE", "SELECT COUNT(*) FROM job WHERE id < 0"
    };
    String churn =
        "INSERT INTO job SELECT x, x, 'job', ARRAY[x, 0] FROM generate_series(%s, %s) g (x)";
    Answers.run(early, begin);
    Answers.run(
        writer,
        churn.formatted(-1, -1),
        churn.formatted(100, 10_100),
        "DELETE FROM job WHERE id NOT BETWEEN 0 AND 99");
    Answers.run(late, begin);
    Answers.run(writer, churn.formatted(100, 199), "DELETE FROM job WHERE id >= 100", "CHECKPOINT");

    assertEquals(
        List.of(KEYS + 100 + " | "),
        Answers.rows(writer, "SELECT entries FROM sys.vector_indexes"));
    Answers.run(late, "INSERT INTO log VALUES (1)", "COMMIT");
    assertEquals(
        "40001",
        assertThrows(
                SQLException.class,
                () -> Answers.run(early, "INSERT INTO log VALUES (2)", "COMMIT"))
            .getSQLState());
  }

  @Test
  void anIdleTransactionStillReadsATableThatWasDropped() throws Exception {
    Connection writer = create("RPI");
    Answers.run(writer, "CHECKPOINT");
    Reader old = idleReader();
    long files = segmentFiles();
    Answers.run(writer, "DROP TABLE job CASCADE", "CHECKPOINT", "CHECKPOINT");

    assertEquals(files, segmentFiles());
    assertEquals(List.of("780 | "), Answers.rows(old.connection, "SELECT sum(version) FROM job"));
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({"RPI, 0", "HNSW, 0", "RPI, 3"})
  void randomReadersKeepTheirRows(String method, int shards) throws SQLException {
    Random random = new Random(Long.getLong("phenix.seed", 1));
    Connection writer = create(method, shards);
    List<Reader> readers = new ArrayList<>(List.of(idleReader(), idleReader(), idleReader()));
    for (int step = KEYS; step < 3_000; step++) {
      int id = random.nextInt(KEYS);
      if (random.nextInt(5) == 0) {
        jobs.remove(id);
        Answers.run(writer, "DELETE FROM job WHERE id = " + id);
      } else {
        boolean stays = jobs.containsKey(id) && random.nextInt(3) > 0;
        put(writer, new Job(id, step, stays ? jobs.get(id).position : step));
      }
      if (random.nextInt(150) == 0) {
        readers.set(random.nextInt(readers.size()), idleReader()).connection.close();
      }
      if (random.nextInt(60) == 0) {
        Answers.run(writer, random.nextBoolean() ? "CHECKPOINT" : "CLUSTER job USING job_pkey");
        for (Reader reader : readers) {
          check(reader);
        }
      }
    }
    Answers.run(writer, "CHECKPOINT");
    closeAll();
    check(new Reader(open(), List.copyOf(jobs.values())));
  }
}

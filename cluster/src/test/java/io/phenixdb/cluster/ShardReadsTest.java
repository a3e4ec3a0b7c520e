package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.run;
import static io.phenixdb.cluster.LocalNodes.waitUntil;
import static java.util.Objects.requireNonNullElse;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.column.batch.Batch;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What searches, constraints and the change feed cost when their rows are on other nodes. */
@Tag("long")
class ShardReadsTest extends ShardedClusterFixture {
  private static final int ITEMS = 30_000;
  private static final String NEAREST =
      "SELECT SUM(id) FROM (SELECT id FROM item %s ORDER BY v <-> '[500.2,0]' FETCH %s FIRST 10 ROWS ONLY) n";

  private static final String BEST =
      "SELECT CAST(COALESCE(SUM(id * ROUND(1e6 * score)), 0) + COUNT(*) AS BIGINT) FROM (SELECT id, MATCH (words) AGAINST (%s) AS score FROM %s %s ORDER BY score DESC %s) b";
  private int remote;

  @BeforeAll
  void createItems() {
    remote = cluster.leadingNone(1, 2, 3);
    nodes.write(
        "CREATE TABLE item (id INT PRIMARY KEY, kind INT, v VECTOR(2)) DISTRIBUTED BY (id)");
    nodes.write(
        "INSERT INTO item SELECT x, x % 7, ARRAY[x, 0] FROM generate_series(1, "
            + ITEMS
            + ") g (x)");
    nodes.write("CREATE VECTOR INDEX ON item (v) DISTANCE EUCLIDEAN");
    for (String table : List.of("spread", "whole")) {
      nodes.write(
          "CREATE TABLE %s (id INT PRIMARY KEY, kind INT, words TEXT)%s"
              .formatted(table, table.equals("spread") ? " DISTRIBUTED BY (id)" : ""));
      nodes.write(
          "INSERT INTO %s SELECT x, MOD(x, 7), 'walking w' || MOD(x, 11) || REPEAT(' filler', x) FROM generate_series(1, 200) g (x)"
              .formatted(table));
      nodes.write("CREATE FULLTEXT INDEX ON %s (words)".formatted(table));
    }
  }

  /** The fewest messages of a session's thread for a query with a known result. */
  private int messages(long expected, String query) {
    try (Session session = cluster.connect(remote)) {
      return IntStream.range(0, 20)
          .map(_ -> cluster.faults(remote).count(() -> assertEquals(expected, run(session, query))))
          .min()
          .orElseThrow();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"WHERE kind = 3", "WHERE kind = (SELECT 2 + 2) AND id > 400"})
  void aSearchAsksEachShardOnceWithItsFilter(String filter) {
    int startFetchAndClose = 3;
    assertEquals(
        startFetchAndClose * ShardedCluster.SHARDS,
        messages(
            cluster.read(0, NEAREST.formatted(filter, "EXACT")), NEAREST.formatted(filter, "")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "WHERE MATCH (words) AGAINST ('w3')"})
  void aShortSearchNeedsNoRequestOfItsOwn(String match) {
    String search =
        match.isEmpty()
            ? NEAREST.formatted("", "")
            : BEST.formatted("'w3'", "spread", match, "LIMIT 10");
    long expected =
        cluster.read(
            0,
            match.isEmpty() ? NEAREST.formatted("", "EXACT") : search.replace("spread", "whole"));
    assertEquals(0, messages(expected, search));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'w3' | | LIMIT 10
          'w3 w4 filler' | | LIMIT 10 OFFSET 15
          'w3' | WHERE kind = 3 AND MATCH (words) AGAINST ('w3') | LIMIT 2
          'w3' | WHERE id IN (3, 14, 15) | LIMIT 3
          'w3' | WHERE kind = (SELECT MAX(kind) FROM whole) | LIMIT 300
          'w1* -w10 "walking w1"' IN BOOLEAN MODE | | LIMIT 7
          'fillor w4' WITH TYPOS | | LIMIT 6
          'other' WITH SYNONYMS (SELECT 'other, w5') | | LIMIT 6
          'absent' | WHERE MATCH (words) AGAINST ('absent') | LIMIT 5
          """)
  void aTextSearchHasTheScoresOfAnUndistributedTable(
      String query, @Nullable String filter, String limit) {
    String search = BEST.formatted(query, "spread", requireNonNullElse(filter, ""), limit);
    for (int node = 0; node < ShardedCluster.NODES; node++) {
      assertEquals(cluster.read(0, search.replace("spread", "whole")), cluster.read(node, search));
      try (Session session = cluster.connect(node, "BEGIN")) {
        for (String table : List.of("spread", "whole")) {
          run(
              session,
              "INSERT INTO " + table + " VALUES (1001, 3, 'w3 w3'), (1002, 6, 'walking w1')");
        }
        assertEquals(run(session, search.replace("spread", "whole")), run(session, search));
      }
    }
  }

  @Test
  void theSearchesOfManySessionsGetTheirOwnRows() {
    IntStream.range(0, 11)
        .mapToObj(word ->
            ShardedCluster.inThread(() -> {
              String search = BEST.formatted("'w" + word + "'", "spread", "", "LIMIT 5");
              return messages(cluster.read(0, search.replace("spread", "whole")), search);
            }))
        .toList()
        .forEach(CompletableFuture::join);
  }

  @Test
  void aSearchOfOwnReplicasSeesEveryCommitOfItsSession() {
    nodes.write(
        "CREATE TABLE spot (id INT PRIMARY KEY, n INT, v VECTOR(2), words TEXT) DISTRIBUTED BY (id)");
    nodes.write(
        "INSERT INTO spot SELECT x, 0, ARRAY[x, 0], 'new' FROM generate_series(1, 3000) g (x)");
    nodes.write("CREATE FULLTEXT INDEX ON spot (words)");
    nodes.write("CREATE VECTOR INDEX ON spot (v) DISTANCE EUCLIDEAN");
    String sum =
        "SELECT CAST(SUM(a.n + b.n) AS BIGINT) FROM (SELECT id, n FROM spot ORDER BY v <-> '[0,0]' LIMIT 10) a JOIN spot b ON b.id = 11 - a.id";
    for (int node = 0; node < ShardedCluster.NODES; node++) {
      try (Session session = cluster.connect(node)) {
        for (int round = 1; round <= 20; round++) {
          String word = "'w%sx%s'".formatted(node, round);
          run(session, "UPDATE spot SET n = %s, words = %s WHERE id <= 10".formatted(round, word));
          assertEquals(
              55,
              run(
                  session,
                  "SELECT CAST(SUM(id) AS BIGINT) FROM (SELECT id FROM spot WHERE MATCH (words) AGAINST (%1$s) ORDER BY MATCH (words) AGAINST (%1$s) DESC LIMIT 10) b"
                      .formatted(word)));
          assertEquals(20L * round, run(session, sum));
        }
      }
    }
  }

  @Test
  void aJoinByKeysBeginsNoBranch() {
    String join =
        "SELECT CAST(SUM(kind) AS BIGINT) FROM (VALUES (1), (2), (3), (4), (5), (6), (-1)) k (id) JOIN item USING (id)";
    assertEquals(0, messages(21, join));
  }

  @Test
  void aQueryOutlivesAConnectionThatIsLostBeforeItsFirstRows() {
    for (String query :
        List.of(
            "SELECT COUNT(*) FROM item", "SELECT COUNT(DISTINCT id + RANDOM() * 0) FROM item")) {
      for (int message = 1; message <= 6; message++) {
        try (Session session = cluster.connect(remote)) {
          FaultyCalls faults = cluster.faults(remote);
          faults.beforeMessage(
              message,
              () -> {
                faults.cut();
                faults.heal();
              });
          assertEquals(ITEMS, run(session, query), query + ", message " + message);
        }
      }
    }
  }

  private int messagesOfWrite(String statement) {
    try (Session session = cluster.connect(remote)) {
      return cluster.faults(remote).count(() -> run(session, statement));
    }
  }

  @Test
  void cascadesAndExclusionConstraintsAskForManyRowsAtOnce() {
    int rows = 600;
    String series = " FROM generate_series(1, " + rows + ") g (x)";
    List.of(
            "CREATE TABLE room (id INT PRIMARY KEY, code INT UNIQUE) DISTRIBUTED BY (id)",
            "CREATE TABLE stay (id INT PRIMARY KEY, room INT REFERENCES room (code) ON UPDATE CASCADE ON DELETE CASCADE, days INT4RANGE, EXCLUDE (room WITH =, days WITH &&)) DISTRIBUTED BY (id)",
            "CREATE TABLE note (id INT PRIMARY KEY, room INT REFERENCES room ON DELETE SET NULL) DISTRIBUTED BY (id)",
            "CREATE TABLE sign (id INT PRIMARY KEY, room INT DEFAULT 1 REFERENCES room ON DELETE SET DEFAULT, next INT GENERATED ALWAYS AS (room + 1) STORED) DISTRIBUTED BY (id)",
            "INSERT INTO room SELECT x, x" + series,
            "INSERT INTO sign SELECT -x, x" + series,
            "INSERT INTO note SELECT -x, x" + series,
            "INSERT INTO stay SELECT -x, x, '[1,2)'" + series)
        .forEach(nodes::write);

    assertTrue(messagesOfWrite("INSERT INTO stay SELECT x + 7, x, '[2,3)'" + series) < rows);
    assertTrue(messagesOfWrite("UPDATE room SET code = -code") < rows);
    assertEquals(rows, cluster.read(0, "SELECT COUNT(*) FROM stay WHERE id = room"));
    try (Session session = cluster.connect(remote)) {
      assertEquals(
          "23P01",
          ShardedCluster.state(
              session, "INSERT INTO stay SELECT x + 1000, -x, int4range(3 - x / 600, 4)" + series));
    }
    assertTrue(messagesOfWrite("DELETE FROM room WHERE id > 1") < rows);
    assertEquals(2, cluster.read(0, "SELECT COUNT(*) FROM stay"));
    assertEquals(1, cluster.read(0, "SELECT COUNT(room) FROM note"));
    assertEquals(rows, cluster.read(0, "SELECT COUNT(*) FROM sign WHERE room = 1 AND next = 2"));
    try (Session session = cluster.connect(remote)) {
      assertEquals("23503", ShardedCluster.state(session, "DELETE FROM room"));
    }
  }

  @Test
  void theChangeFeedFetchesALargeCommitInBatches() {
    String changes = "SELECT CAST(SUM(id) AS BIGINT) FROM TABLE(CHANGES('item'))";
    assertEquals(ITEMS * (ITEMS + 1L) / 2, cluster.read(remote, changes));
    int batchesOfAShard = ITEMS / ShardedCluster.SHARDS / Batch.TARGET_ROWS;
    assertTrue(messagesOfWrite(changes) > 2 * batchesOfAShard);
  }

  @Test
  void replicasDropTheVersionsThatAnIdleTransactionOnAnotherNodeCannotSee() {
    nodes.write("CREATE TABLE job (id INT PRIMARY KEY, n INT, v VECTOR(2)) DISTRIBUTED BY (id)");
    nodes.write("CREATE VECTOR INDEX waiting ON job (v) DISTANCE EUCLIDEAN");
    nodes.write("INSERT INTO job SELECT x, 1, ARRAY[x, 0] FROM generate_series(1, 60) g (x)");
    String sum =
        "SELECT CAST(SUM(n) AS BIGINT) FROM (SELECT n FROM job ORDER BY v <-> '[0,0]' LIMIT 99) j";
    String entries = "SELECT entries FROM sys.vector_indexes WHERE index_name = 'waiting'";
    String repeatable = "BEGIN ISOLATION LEVEL REPEATABLE READ";
    try (Session reader = cluster.connect(remote, repeatable + " READ ONLY", sum);
        Session writer = cluster.connect(remote, repeatable, sum)) {
      for (int round = 0; round < 10; round++) {
        nodes.write("UPDATE job SET n = n + 1, v = ARRAY[id, n]");
      }
      nodes.write("DELETE FROM job");
      waitUntil(() -> {
        IntStream.range(0, ShardedCluster.NODES).forEach(node -> nodes.run(node, "CHECKPOINT"));
        return cluster.read(0, entries) == 60;
      });
      assertEquals(60, run(reader, sum));
      assertEquals(60, run(writer, sum));
      assertEquals("40001", ShardedCluster.state(writer, "UPDATE job SET n = 0 WHERE id = 1"));
    }
  }

  @Test
  void aTextSearchCostsTheSameRequestsForAnyNumberOfWords() {
    nodes.write("CREATE TABLE doc (id INT PRIMARY KEY, words TEXT) DISTRIBUTED BY (id)");
    nodes.write("INSERT INTO doc SELECT x, 'w' || x FROM generate_series(1, 60) g (x)");
    nodes.write("CREATE FULLTEXT INDEX ON doc (words)");
    String search = "SELECT COUNT(*) FROM doc WHERE MATCH (words) AGAINST ('%s')";
    assertEquals(
        messages(1, search.formatted("w1")), messages(1, search.formatted("w1 x1 x2 x3 x4")));
  }
}

package io.phenixdb.sqltests.twophase;

import static io.phenixdb.sqltests.twophase.Jdbc.prepared;
import static io.phenixdb.sqltests.twophase.Jdbc.rows;
import static io.phenixdb.sqltests.twophase.Jdbc.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.server.demo.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Narayana commits transfers between PhenixDB and PostgreSQL, while each of the three is killed
 * with SIGKILL. {@code -Dphenix.test.transfers} sets their number, and {@code -Dphenix.test.seed}
 * the order and the moments of the kills. Each victim is killed once in 1,000 transfers.
 */
@Tag("long")
class NarayanaTransfersTest {
  private static final int TRANSFERS = Integer.getInteger("phenix.test.transfers", 200);
  private static final long SEED = Long.getLong("phenix.test.seed", 1);
  private static final int TRANSFERS_PER_ROUND = 1_000;
  private static final long BALANCE = 1_000;

  private enum Victim {
    PHENIX,
    POSTGRES,
    NARAYANA
  }

  @TempDir private Path folder;
  private final Set<String> acknowledged = new HashSet<>();
  private List<Integer> ports;
  private TestPostgres postgres;
  private @Nullable JavaProcess server;
  private @Nullable JavaProcess program;
  private int starts;

  @BeforeEach
  void startPostgres() throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18");
    ports = LocalCluster.freePorts(2);
    postgres = TestPostgres.start(TestPostgres.version18().orElseThrow());
  }

  @AfterEach
  void stop() throws Exception {
    for (JavaProcess each : new JavaProcess[] {program, server}) {
      if (each != null) {
        each.close();
      }
    }
    if (postgres != null) {
      postgres.close();
    }
  }

  @Test
  void served() throws Exception {
    startServer();
    transfer("jdbc:phenix://127.0.0.1:" + ports.getFirst());
  }

  @Test
  void throughPgjdbc() throws Exception {
    startServer();
    transfer("jdbc:postgresql://127.0.0.1:" + ports.getLast() + "/bank?user=phenix");
  }

  /** PhenixDB and Narayana share a process, and die together. */
  @Test
  void embedded() throws Exception {
    transfer("jdbc:phenix:" + folder.resolve("bank"));
  }

  private void startServer() throws IOException {
    server =
        JavaProcess.start(
            folder.resolve("server.log"),
            "io.phenixdb.server.launch.Main",
            List.of(
                "server",
                "--data=" + folder.resolve("bank"),
                "--port=" + ports.getFirst(),
                "--postgres-port=" + ports.getLast()));
    var _ = server.requireLine();
  }

  private JavaProcess startProgram(String url, int number) throws IOException {
    program =
        JavaProcess.start(
            folder.resolve("program.log"),
            TransferProgram.class.getName(),
            List.of(
                folder.resolve("narayana").toString(),
                url,
                postgres.url("postgres"),
                Long.toString(SEED),
                Integer.toString(number)));
    return program;
  }

  private void transfer(String url) throws Exception {
    System.out.println("seed " + SEED);
    for (String each : List.of(url, postgres.url("postgres"))) {
      try (Connection connection = DriverManager.getConnection(each)) {
        run(
            connection,
            """
            CREATE TABLE account (id INT PRIMARY KEY, balance BIGINT NOT NULL); \
            CREATE TABLE transfer (id BIGINT PRIMARY KEY, account INT REFERENCES account, amount INT); \
            INSERT INTO account SELECT i - 1, %s FROM generate_series(1, %s) AS i\
            """
                .formatted(BALANCE, TransferProgram.ACCOUNTS));
      }
    }
    Random random = new Random(SEED);
    List<Victim> victims = new ArrayList<>();
    for (int done = 0; done < TRANSFERS; done += TRANSFERS_PER_ROUND) {
      victims.addAll(List.of(Victim.values()));
    }
    Collections.shuffle(victims, random);
    int[] moments = random.ints(victims.size(), 1, TRANSFERS).sorted().toArray();
    JavaProcess running = startProgram(url, ++starts);
    for (int i = 0; i < moments.length; i++) {
      // Each kill comes after a new commit, so that it meets transfers that are under way.
      awaitCommits(running, Math.max(moments[i], acknowledged.size() + 1));
      running = kill(victims.get(i), running, url);
    }
    awaitCommits(running, TRANSFERS);
    killAndRead(running);
    assertEquals(0, startProgram(url, 0).process().waitFor());
    check(url);
    System.out.println(acknowledged.size() + " transfers were committed, with kills of " + victims);
  }

  private void awaitCommits(JavaProcess running, int count) throws IOException {
    while (acknowledged.size() < count || running.output().ready()) {
      note(running.requireLine());
    }
  }

  private void note(String line) {
    if (line.startsWith(TransferProgram.COMMITTED)) {
      acknowledged.add(line.substring(TransferProgram.COMMITTED.length()));
    }
  }

  private void killAndRead(JavaProcess running) {
    running.close();
    running.output().lines().forEach(this::note);
  }

  /** Kills a process and starts it again. Returns the program that runs afterwards. */
  private JavaProcess kill(Victim victim, JavaProcess running, String url) throws Exception {
    if (victim == Victim.POSTGRES) {
      postgres.killAndRestart();
    } else if (victim == Victim.PHENIX && server != null) {
      server.close();
      startServer();
    } else {
      killAndRead(running);
      try (Connection theirs = DriverManager.getConnection(postgres.url("postgres"))) {
        System.out.println("Narayana has left " + prepared(theirs).size() + " in PostgreSQL");
      }
      return startProgram(url, ++starts);
    }
    awaitCommits(running, 0);
    return running;
  }

  private void check(String url) throws SQLException {
    try (Connection ours = DriverManager.getConnection(url);
        Connection theirs = DriverManager.getConnection(postgres.url("postgres"))) {
      assertEquals(List.of(), prepared(ours));
      assertEquals(List.of(), prepared(theirs));
      String sum = "SELECT sum(balance) FROM account";
      assertEquals(
          2 * TransferProgram.ACCOUNTS * BALANCE,
          Long.parseLong(rows(ours, sum).getFirst())
              + Long.parseLong(rows(theirs, sum).getFirst()));
      assertEquals(
          rows(theirs, "SELECT id, account, amount FROM transfer ORDER BY id"),
          rows(ours, "SELECT id, account, -amount FROM transfer ORDER BY id"));
      assertTrue(Set.copyOf(rows(ours, "SELECT id FROM transfer")).containsAll(acknowledged));
      assertEquals(
          Collections.nCopies(TransferProgram.ACCOUNTS, Long.toString(BALANCE)),
          rows(
              ours,
              "SELECT balance - coalesce((SELECT sum(amount) FROM transfer WHERE account = a.id), 0)"
                  + " FROM account AS a"));
      assertEquals(List.of(), rows(ours, "CHECK DATABASE"));
    }
  }
}

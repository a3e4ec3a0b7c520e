package io.phenixdb.server.postgres;

import static io.phenixdb.server.postgres.WireClient.state;
import static io.phenixdb.server.postgres.WireClient.types;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.server.postgres.WireClient.Body;
import io.phenixdb.server.postgres.WireClient.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the server answers, message by message, to good clients and to bad ones. */
class MessagesTest {
  private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start(options -> options.withMaxRequestBytes(1 << 20));
    server.run("CREATE TABLE t (id INT PRIMARY KEY)", "INSERT INTO t VALUES (1), (2), (3)");
  }

  @AfterAll
  static void stop() {
    try (WireClient client = client()) {
      assertEquals("TDCZ", types(client.query("SELECT 1")), "the server is healthy");
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    } finally {
      server.close();
    }
  }

  private static WireClient client() throws IOException {
    WireClient client = new WireClient(server.port());
    List<Message> greeting = client.begin("user", "tester", "database", "memory");
    assertTrue(types(greeting).matches("RKS+Z"), types(greeting));
    return client;
  }

  @Test
  void aTextOfSeveralStatementsIsOneTransaction() throws IOException {
    try (WireClient client = client()) {
      assertEquals(
          "CTDDDDCEZ",
          types(
              client.query(
                  "INSERT INTO t VALUES (4); SELECT id FROM t; INSERT INTO t VALUES (4)")));
      List<Message> rows = client.query("SELECT COUNT(*) FROM t;; -- nothing more");
      assertEquals("TDCZ", types(rows));
      assertEquals("SELECT 1", rows.get(2).strings().getFirst());
      assertEquals("IZ", types(client.query(" /* nothing */ ; ")));
      assertEquals("CCCZ", types(client.query("BEGIN; INSERT INTO t VALUES (9); ROLLBACK")));
    }
  }

  @Test
  void eachSkippedObjectGivesANotice() throws IOException {
    try (WireClient client = client()) {
      String skipping =
          """
          DROP TABLE IF EXISTS a, b; CREATE TABLE IF NOT EXISTS t (id INT);
          ALTER TABLE t DROP COLUMN IF EXISTS c; DROP ROLE IF EXISTS r
          """;
      List<Message> answers = client.query(skipping);
      assertEquals("NNCNCNCNCZ", types(answers));
      assertEquals("NOTICE", answers.get(1).field('S'));
      assertEquals("table \"b\" does not exist, skipping", answers.get(1).field('M'));
      client.query("SET client_min_messages = warning");
      assertEquals("CCCCZ", types(client.query(skipping)));
    }
  }

  @Test
  void statementsSentTogetherAreOneTransaction() throws IOException {
    try (WireClient client = client()) {
      client.parse("i", "INSERT INTO t VALUES (CAST($1 AS INT))");
      for (String id : List.of("20", "21", "20", "22")) {
        client.bind("", "i", id).execute("", 0);
      }
      List<Message> answers = client.sync();
      assertEquals("12C2C2EZ", types(answers), "what follows an error is passed over");
      assertEquals("23505", state(answers));
      assertEquals(
          "12DC3Z",
          types(
              client
                  .parse("", "SELECT COUNT(*) FROM t WHERE id >= $1")
                  .bind("", "", "20")
                  .execute("", 0)
                  .send('C', new Body().raw((byte) 'S').string("i"))
                  .sync()));
    }
  }

  @Test
  void aPortalIsFetchedBitByBit() throws IOException {
    try (WireClient client = client()) {
      client.query("BEGIN");
      client.parse("", "SELECT id FROM t WHERE id < 4 ORDER BY id").bind("p", "");
      assertEquals("12DDsDCZ", types(client.execute("p", 2).execute("p", 2).sync()));
      assertEquals("CZ", types(client.query("COMMIT")));
      assertEquals("34000", state(client.execute("p", 0).sync()), "the transaction has ended");
    }
  }

  @Test
  void describeTellsParametersAndColumns() throws IOException {
    try (WireClient client = client()) {
      Body statement = new Body().raw((byte) 'S').string("");
      assertEquals(
          "1tTZ",
          types(client.parse("", "SELECT id FROM t WHERE id = $1").send('D', statement).sync()));
      assertEquals(
          "1tnZ",
          types(client.parse("", "DELETE FROM t WHERE id = $1 + 100").send('D', statement).sync()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SELECT $, 42601",
    "SELECT 'x, 42601",
    "SELECT * FROM nowhere, 42P01",
    "DO $$ $$, 42601",
    "VACUUM FULL nonsense here, 42601",
    "DELIMITER //, 42601",
  })
  void statementsOfOthersAreErrorsAndNothingElse(String sql, String state) throws IOException {
    try (WireClient client = client()) {
      assertEquals(state, state(client.query(sql)));
      assertEquals("TDCZ", types(client.query("SELECT 1")));
    }
  }

  @Test
  void namesThatAreNotThereAreErrors() throws IOException {
    try (WireClient client = client()) {
      assertEquals("26000", state(client.bind("", "none").sync()));
      assertEquals("34000", state(client.execute("none", 0).sync()));
      assertEquals("42P05", state(client.parse("a", "SELECT 1").parse("a", "SELECT 2").sync()));
      assertEquals("08P01", state(client.bind("", "a", "one too many").sync()));
      assertEquals("42601", state(client.parse("", "SELECT 1; SELECT 2").sync()));
      assertEquals("0A000", state(client.send('F', new Body().int32(1)).sync()));
      assertEquals("08P01", state(client.send('B', new Body().int16(7)).sync()), "a short message");
      assertEquals("TDCZ", types(client.query("SELECT 1")));
    }
  }

  @Test
  void aMessageOfUnknownLengthEndsTheConnection() throws IOException {
    byte[][] messages = {
      {'Q', 0, 0, 0, 3},
      {'Q', -1, 0, 0, 0},
      {'Q', 0x7f, 0, 0, 0},
      {'y', 0, 0, 0, 4},
      {0, 0, 0, 0, 0, 0, 0, 0}
    };
    String[] states = {"08P01", "08P01", "54000", "08P01", "08P01"};
    for (int i = 0; i < messages.length; i++) {
      try (WireClient client = client()) {
        client.raw(messages[i]);
        List<Message> answers = client.untilReady();
        assertEquals("E.", types(answers));
        assertEquals(states[i], state(answers));
      }
    }
  }

  @Test
  void aConnectionThatBeginsWithGarbageIsEnded() throws IOException {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    for (int i = 0; i < 300; i++) {
      try (WireClient client = new WireClient(server.port())) {
        byte[] garbage = new byte[1 + random.nextInt(64)];
        random.nextBytes(garbage);
        if (garbage.length > 4 && random.nextBoolean()) {
          garbage[0] = 0;
          garbage[1] = 0;
          garbage[2] = 0;
          garbage[3] = (byte) garbage.length;
        }
        client.raw(garbage);
      }
    }
    assertEquals("TDCZ", types(client().query("SELECT 1")), "seed " + seed);
  }

  /** Each message is well framed, and what is in it is not. */
  @Test
  void randomBodiesAreErrorsAndTheConnectionGoesOn() throws IOException {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    try (WireClient client = client()) {
      client.parse("s", "SELECT id FROM t WHERE id = $1").sync();
      for (int i = 0; i < 2_000; i++) {
        byte[] body = new byte[random.nextInt(40)];
        random.nextBytes(body);
        if (random.nextBoolean() && body.length > 3) {
          body[0] = 0;
          body[1] = 's';
          body[2] = 0;
        }
        char type = "PBDECFdcf".charAt(random.nextInt(9));
        client.send(type, new Body().raw(body));
        List<Message> answers = client.sync();
        assertEquals('Z', answers.getLast().type(), "seed " + seed + ", " + i + ": " + type);
        assertTrue(!state(answers).equals("XX000"), "seed " + seed + ", " + i + ": " + type);
      }
    }
  }

  @Test
  void bytesThatAreNoTextAreRefused() throws IOException {
    try (WireClient client = client()) {
      client.send('Q', new Body().raw(new byte[] {'S', (byte) 0xff, 0}));
      assertEquals("22021", state(client.untilReady()));
    }
  }

  @Test
  void moveSkipsTheRowsOfAPortal() throws IOException {
    try (WireClient client = client()) {
      client.query("BEGIN");
      client.parse("", "SELECT id FROM t WHERE id < 4 ORDER BY id").bind("p", "").sync();
      assertEquals(List.of("MOVE 2"), client.query("MOVE 2 IN p").getFirst().strings());
      List<Message> rest = client.execute("p", 0).sync();
      assertEquals("DCZ", types(rest));
      assertArrayEquals(new byte[] {0, 1, 0, 0, 0, 1, '3'}, rest.getFirst().body());
    }
  }

  @Test
  void aLetterAndAnInt2vectorHaveBinaryForms() throws IOException {
    try (WireClient client = client()) {
      client.parse(
          "",
          "SELECT relkind, attidentity, indkey FROM pg_class JOIN pg_index ON indrelid = oid"
              + " JOIN pg_attribute ON attrelid = oid WHERE relname = 't' AND attnum = 1");
      client.send('B', new Body().string("").string("").int16(0).int16(0).int16(1).int16(1));
      ByteBuffer row = ByteBuffer.allocate(42).putShort((short) 3);
      row.putInt(1).put((byte) 'r').putInt(1).put((byte) 0);
      // One dimension, no NULL, int2, one element from index 0.
      row.putInt(26)
          .putInt(1)
          .putInt(0)
          .putInt(21)
          .putInt(1)
          .putInt(0)
          .putInt(2)
          .putShort((short) 1);
      assertArrayEquals(row.array(), client.execute("", 0).sync().get(2).body());
    }
  }

  @Test
  void bindFindsWhatPrepareHasNamed() throws IOException {
    try (WireClient client = client()) {
      for (String end : List.of("DEALLOCATE few", "DEALLOCATE ALL", "DISCARD ALL", "")) {
        client.query("PREPARE Few (DECIMAL(5, 1)) AS SELECT id FROM t WHERE id <= $1 AND id > $2");
        assertEquals("2DDCZ", types(client.bind("", "few", "1.96", "0").execute("", 0).sync()));
        assertEquals("TDCZ", types(client.query("EXECUTE few (1, 0)")));
        assertEquals("42P05", state(client.parse("few", "SELECT 1").sync()));
        assertEquals(
            end.isEmpty() ? "3Z" : "CZ",
            types(end.isEmpty() ? client.closeStatement("few").sync() : client.query(end)));
        assertEquals("26000", state(client.bind("", "few", "1", "0").sync()));
        assertEquals("26000", state(client.query("EXECUTE few (1, 0)")));
      }
    }
  }

  @Test
  void executeRunsWhatParseHasPrepared() throws IOException {
    try (WireClient client = client()) {
      client.parse("Few", "SELECT id FROM t WHERE id <= $1 AND id > $2 AND id <> $2").sync();
      assertEquals("TDDCZ", types(client.query("EXECUTE \"Few\" (1 + 1, COALESCE(0, 1))")));
      assertEquals("42601", state(client.query("EXECUTE \"Few\" (1)")));
      assertEquals("42P05", state(client.query("PREPARE \"Few\" AS SELECT 1")));
      client.query("CREATE TEMPORARY SEQUENCE taken MINVALUE 0");
      assertEquals("TDDCZ", types(client.query("EXECUTE \"Few\" (2, nextval('taken'))")));
      client.query("DEALLOCATE \"Few\"");
      assertEquals("26000", state(client.query("EXECUTE \"Few\" (1, 1)")));
    }
  }

  @Test
  void aTerminatedSessionIsToldWithoutAsking() throws IOException {
    try (WireClient victim = client();
        WireClient other = client()) {
      victim.query("SET application_name = victim");
      other.query(
          "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
              + " WHERE application_name = 'victim'");
      assertEquals("57P01", victim.next().field('C'));
    }
  }

  @Test
  void aSyntaxErrorAfterACommitStopsTheWholeMessage() throws IOException {
    try (WireClient client = client()) {
      assertEquals("EZ", types(client.query("INSERT INTO t VALUES (77); COMMIT; SELEC")));
      assertEquals("TCZ", types(client.query("SELECT id FROM t WHERE id = 77")));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "RESET ROLE, RESET",
    "RESET SESSION AUTHORIZATION, RESET",
    "RESET search_path, RESET",
    "SET lock_timeout TO DEFAULT, SET",
    "START TRANSACTION READ ONLY, START TRANSACTION",
    "BEGIN TRANSACTION, BEGIN",
    "DISCARD PLANS, DISCARD PLANS",
    "DISCARD SEQUENCES, DISCARD SEQUENCES",
    "DISCARD TEMPORARY, DISCARD TEMP",
    "ALTER TABLE t ALTER id SET STORAGE PLAIN, ALTER TABLE"
  })
  void aCommandTagIsThatOfPostgres(String sql, String tag) throws IOException {
    try (WireClient client = client()) {
      assertEquals(
          List.of(List.of(tag)),
          client.query(sql).stream()
              .filter(message -> message.type() == 'C')
              .map(WireClient.Message::strings)
              .toList());
    }
  }

  @Test
  void discardAllRunsBeforeALateSync() throws IOException {
    try (WireClient client = client()) {
      client.parse("", "DISCARD ALL").bind("", "").execute("", 0).send('H', new Body());
      assertEquals(List.of("DISCARD ALL"), client.sync().get(2).strings());
    }
  }
}

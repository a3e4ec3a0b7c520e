package io.phenixdb.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What lines become in tables. */
class LineProtocolTest {
  @AutoClose private final Receiver receiver = Receiver.start();

  /** Sends lines of which some are refused, and returns the message. */
  private String refused(String lines) throws Exception {
    HttpResponse<String> answer = receiver.write(lines);
    assertEquals(400, answer.statusCode(), answer.body());
    return new ObjectMapper().readTree(answer.body()).path("message").asText();
  }

  private static void assertHas(String message, String... parts) {
    for (String part : parts) {
      assertTrue(message.contains(part), part + " in " + message);
    }
  }

  @Test
  void aMeasurementBecomesATableWithTypedColumns() throws Exception {
    receiver.store("m,host=a f=1.5,i=-2i,u=18446744073709551615u,b=t,s=\"x\" 1700000000000001002");
    assertEquals(
        "time, timestamp with time zone | host, text | f, double precision | i, bigint"
            + " | u, numeric | b, boolean | s, text | _series, uuid | _nanos, smallint",
        receiver.run(
            "SELECT column_name, lower(data_type) FROM information_schema.columns"
                + " WHERE table_name = 'm' ORDER BY ordinal_position"));
    assertEquals(
        "a, 1.5, -2, 18446744073709551615, x, 2",
        receiver.run(
            "SELECT host, f, i, u, s, _nanos FROM m"
                + " WHERE b AND time = '2023-11-14 22:13:20.000001+00'"));
  }

  /** Stored rows have this value, so a retry after an upgrade needs the same one. */
  @Test
  void theIdentifierOfASeriesIsStable() throws Exception {
    receiver.store("m,b=2,a=1 v=1 1");
    assertEquals(
        receiver.run(
            "SELECT left(encode(sha256(decode('0000000161000000013100000001620000000132', 'hex')),"
                + " 'hex'), 32)"),
        receiver.run("SELECT replace(_series::text, '-', '') FROM m"));
  }

  @Test
  void aRetryAddsNoRowAndChangesNone() throws Exception {
    String lines =
        IntStream.range(0, 2500)
            .mapToObj(i -> "m,host=h" + i % 7 + " v=" + i + "i,u=1u " + i)
            .collect(Collectors.joining("\n"));
    receiver.store(lines);
    receiver.run(
        "CREATE FUNCTION never() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'updated'; END $$",
        "CREATE TRIGGER never BEFORE UPDATE ON m FOR EACH ROW EXECUTE FUNCTION never()");
    receiver.store(lines + "\nm,host=new v=1i 1");
    assertEquals("2501, 3123751", receiver.run("SELECT count(*), sum(v) FROM m"));
  }

  @Test
  void linesOfOnePointAreMergedAndTheLastValueWins() throws Exception {
    receiver.store("m,x=1,y=2 a=1,b=1 5\nm,x=1,y=2 b=2,c=2 5");
    assertEquals("1.0, 2.0, 2.0", receiver.run("SELECT a, b, c FROM m"));
    receiver.store("m,y=2,x=1 c=3 5\nm,y=2,x=1 c=9 6\nm,x=1,y=2 a=4 5");
    assertEquals(
        "4.0, 2.0, 3.0 | NULL, NULL, 9.0", receiver.run("SELECT a, b, c FROM m ORDER BY _nanos"));
  }

  @Test
  void aNewTagMakesANewSeries() throws Exception {
    receiver.store("m,host=a v=1 5");
    receiver.store("m,host=a,rack=r v=2,w=3 5\nm,host=a v=1 5");
    assertEquals(
        "NULL, 1.0, NULL | r, 2.0, 3.0", receiver.run("SELECT rack, v, w FROM m ORDER BY v"));
  }

  @Test
  void timestampsFollowThePrecisionAndKeepTheirNanoseconds() throws Exception {
    receiver.store("m v=1 -1\nm v=2 1000\nm v=3 1001");
    for (String unit : List.of("us", "ms", "s", "m", "h")) {
      byte[] line = "m v=4 2".getBytes(StandardCharsets.UTF_8);
      assertEquals(204, receiver.post("/write?precision=" + unit, line).statusCode());
    }
    assertEquals(
        "-1 | 1000 | 1001 | 2000 | 2000000 | 2000000000 | 120000000000 | 7200000000000",
        receiver.run(
            "SELECT round(extract(epoch FROM time) * 1000000)::bigint * 1000 + _nanos FROM m ORDER BY 1"));
    byte[] nanos = "m v=1 1700000000000000000".getBytes(StandardCharsets.UTF_8);
    assertHas(receiver.post("/write?precision=s", nanos).body(), "line 1", "check its precision");
    assertHas(receiver.post("/write?precision=d", nanos).body(), "is unknown");
  }

  @Test
  void aLineWithoutATimestampGetsTheTimeOfItsArrival() throws Exception {
    String before = receiver.run("SELECT now()");
    receiver.store("m v=1");
    assertEquals(
        "1", receiver.run("SELECT count(*) FROM m WHERE time BETWEEN '" + before + "' AND now()"));
  }

  @Test
  void badLinesAreNamedAndTheOthersAreStored() throws Exception {
    assertHas(
        refused(
            """
            # comment
            m v=1 1
            m,gone=x v=oops 2

            m
            m v="text" 3
            m,t= v=1 4
            m v=1 yesterday
            m,v=x v=1 5
            m time=1 6
            m v=NaN 7
            m v=2 8
            m s="open 9
            m v=4 10
            """),
        "3 stored, 9 refused",
        "line 3: \"oops\"",
        "line 5: the line has no field",
        "line 6: field type conflict",
        "line 7: the tag",
        "line 8: \"yesterday\"",
        "line 9: ",
        "line 10: \"time\" is reserved",
        "line 11: \"NaN\"",
        "line 13: a string has no closing quote");
    assertEquals("7.0", receiver.run("SELECT sum(v) FROM m"));
    assertEquals(
        "4",
        receiver.run("SELECT count(*) FROM information_schema.columns WHERE table_name = 'm'"));
  }

  @Test
  void theTextOfARefusedStringIsNeverReadAsALine() throws Exception {
    assertHas(refused("m time=\"a\nother v=1 1\n\" 1\nm"), "up to line 3", "line 4: ");
    assertEquals("NULL", receiver.run("SELECT to_regclass('other')"));
  }

  @Test
  void aCommentDoesNotHideLinesThatEndInCarriageReturns() throws Exception {
    assertHas(refused("# comment\rm v=1 1\r"), "line 1: a comment has a carriage return");
    receiver.store("\uFEFF# comment\r\nm v=1 1\r\n");
  }

  @Test
  void numbersChangeTheirTypeOnlyWithoutLoss() throws Exception {
    receiver.store("m f=1,i=1i 1");
    assertHas(
        refused(
            "m f=2i,i=2 2\nm i=2.5 3\nm f=9007199254740993i 4\nm i=9223372036854775808u 5\nm f=t 6"),
        "1 stored, 4 refused");
    assertEquals("1.0, 1 | 2.0, 2", receiver.run("SELECT f, i FROM m ORDER BY i"));
  }

  @Test
  void namesStayText() throws Exception {
    receiver.run("CREATE TABLE victim (a INT)");
    String lines =
        """
        a";DROP\\ TABLE\\ victim;-- x"y=1,select=2,Temp=3,temp=4,é\\,\\=?%s=5 1
        pg_class v=1 1
        a.b v=1 1
        A.B v=2 1
        excluded kept=1 1
        """;
    receiver.store(lines);
    receiver.store(lines.replace("=1 1", "=6 1"));
    assertEquals(
        "1.0, 2.0, 3.0, 4.0, 5.0",
        receiver.run(
            "SELECT \"x\"\"y\", \"select\", \"Temp\", temp, \"é,=?%s\" FROM \"a\"\";DROP TABLE victim;--\""));
    assertEquals(
        "6.0, 6.0, 2.0, 6.0, 0",
        receiver.run(
            "SELECT p.v, a.v, b.v, e.kept, (SELECT count(*) FROM victim)"
                + " FROM public.pg_class p, \"a.b\" a, \"A.B\" b, excluded e"));
  }

  @Test
  void namesThatSqlCannotHoldRefuseOnlyTheirLines() throws Exception {
    receiver.run("CREATE VIEW seen AS SELECT 1 AS v", "CREATE TABLE keyed (a INT PRIMARY KEY)");
    String longest = "n".repeat(128);
    assertHas(
        refused(
            String.join(
                "\n",
                "m " + longest + "=1 1",
                "m " + longest + "n=1 2",
                longest + "n v=1 3",
                "m $hidden=1 4",
                "seen v=1 5",
                "m a\0=1 6",
                longest + " v=1 7",
                "keyed_pkey v=1 8")),
        "line 2: the name",
        "line 3: the name",
        "line 4: column \"$hidden\"",
        "line 5: ",
        "line 6: the text has a zero byte");
    assertEquals(
        "1, 1", receiver.run("SELECT count(*), (SELECT count(*) FROM " + longest + ") FROM m"));
  }

  @Test
  void aTableOfOnesOwnKeepsItsKeyTypesAndDefaults() throws Exception {
    receiver.run(
        "CREATE TABLE m (id BIGINT GENERATED ALWAYS AS IDENTITY, time TIMESTAMP(3), device INT,"
            + " v DECIMAL(5, 2), note VARCHAR(4) DEFAULT 'none', doc JSON, PRIMARY KEY (device, time))");
    String lines = "m,device=7 v=1.25,doc=\"{}\" 1000000\nm,device=8 v=2i,note=\"set\" 1000000\n";
    receiver.store(lines);
    assertHas(
        refused(
            lines
                + "m,device=x v=1 0\nm,device=9 note=\"too long\" 0\nm,device=9 v=1 1\nm,device=9 v=1 1000"),
        "2 stored, 4 refused",
        "lacks the column _nanos",
        "the fraction");
    assertEquals(
        "7, 1970-01-01 00:00:00.001, 1.25, none | 8, 1970-01-01 00:00:00.001, 2.00, set",
        receiver.run("SELECT device, time, v, note FROM m ORDER BY device"));
  }

  @Test
  void aTableWithoutAKeyIsRefused() throws Exception {
    receiver.run(
        "CREATE TABLE m (time TIMESTAMPTZ NOT NULL, host TEXT, v FLOAT, UNIQUE (host, time))");
    assertHas(refused("m v=1 0"), "needs a primary key");
  }

  @Test
  void constraintsTriggersAndAggregatesApply() throws Exception {
    receiver.store("m v=1 1");
    receiver.run(
        "ALTER TABLE m ADD CHECK (v < 100)",
        "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS"
            + " AS SELECT time_bucket('1 day', time) AS day, sum(v) AS total FROM m GROUP BY 1");
    assertHas(refused("m v=2 2\nm v=100 3\nm v=4,w=1 4"), "2 stored, 1 refused", "line 2: ");
    receiver.run(
        "CREATE TABLE seen (v FLOAT)",
        "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql"
            + " AS $$ BEGIN INSERT INTO seen VALUES (NEW.v); RETURN NEW; END $$",
        "CREATE TRIGGER note AFTER INSERT ON m FOR EACH ROW EXECUTE FUNCTION note()");
    receiver.store("m v=8 5");
    receiver.store("m v=16 6\nm v=33 1");
    assertEquals("63.0, 24.0", receiver.run("SELECT total, (SELECT sum(v) FROM seen) FROM daily"));
  }

  @Test
  void concurrentRequestsCreateOneTableAndStoreEachPointOnce() throws Exception {
    int senders = 6;
    CyclicBarrier together = new CyclicBarrier(senders);
    List<Callable<Void>> tasks = new ArrayList<>();
    for (int i = 0; i < senders; i++) {
      String own = "m,sender=s%s own%s=1,shared=%s 1\n".formatted(i, i, i % 2 == 0 ? "1i" : "1");
      String common = i % 2 == 0 ? "m shared=1i 1\nn v=1 1" : "n v=1 1\nm shared=1i 1";
      tasks.add(() -> {
        together.await();
        HttpResponse<String> answer;
        do {
          answer = receiver.write(own + common);
        } while (answer.statusCode() == 503);
        assertEquals(204, answer.statusCode(), answer.body());
        return null;
      });
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(senders)) {
      for (Future<Void> done : threads.invokeAll(tasks)) {
        done.get();
      }
    }
    assertEquals(
        "7, 7, 1, 1",
        receiver.run(
            "SELECT count(*), count(shared), count(own5), (SELECT count(*) FROM n) FROM m"));
  }
}

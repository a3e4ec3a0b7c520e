package io.phenixdb.torture.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.ChildProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The embedded database in JVMs whose heap, locale, modules and class loaders are the host's. */
@Tag("long")
class HostProgramTest {
  @TempDir Path folder;

  private String url() {
    return "jdbc:phenix:" + folder.resolve("db");
  }

  private List<String> run(String flags, String url, int heldPercent, String... statements)
      throws Exception {
    String[] arguments =
        Stream.concat(Stream.of(url, "" + heldPercent), Stream.of(statements))
            .toArray(String[]::new);
    List<String> lines = new ArrayList<>();
    try (ChildProcess host =
        ChildProcess.start(
            HostProgram.class,
            List.of(("-XX:TieredStopAtLevel=1 " + flags).split(" ")),
            folder,
            arguments)) {
      host.remainingWholeLines(lines::add);
      assertEquals(0, host.exitCode(), lines + host.errors());
    }
    return lines;
  }

  /**
   * The full-text index cannot spill. With 75 %, not even one batch of these rows can be sorted.
   */
  @ParameterizedTest
  @CsvSource({"50, 100000", "75, 100000|53200"})
  void largeStatementsSpillOrFailBesideWhatTheHostHolds(int heldPercent, String result)
      throws Exception {
    assertLinesMatch(
        List.of("ok", "ok", "ok", "ok", result, result, result, "53200", "100000"),
        run(
            "-Xmx256m -XX:+UseG1GC -XX:+ExitOnOutOfMemoryError",
            url(),
            heldPercent,
            "CREATE TABLE t (id INT, s VARCHAR)",
            "INSERT INTO t SELECT n, repeat(n::text, 170) FROM generate_series(100000, 199999) AS g (n)",
            "CREATE INDEX ON t (s)",
            "DROP INDEX t_s_idx",
            "SELECT count(*) FROM (SELECT s FROM t GROUP BY s) x",
            "SELECT max(n) FROM (SELECT row_number() OVER (ORDER BY s DESC) AS n FROM t) x",
            "SELECT count(*) FROM t a JOIN t b ON a.s = b.s",
            "CREATE FULLTEXT INDEX ON t (s)",
            "SELECT count(*) FROM t"));
  }

  /** So little work memory is left that the sort has hundreds of runs. */
  @Test
  void manyNarrowRowsAreSortedBesideWhatTheHostHolds() throws Exception {
    assertLinesMatch(
        List.of("4000000|53200"),
        run(
            "-Xmx256m -XX:+UseG1GC -XX:+ExitOnOutOfMemoryError",
            url(),
            75,
            "SELECT max(r) FROM (SELECT row_number() OVER (ORDER BY md5(n::text)) AS r FROM generate_series(1, 4000000) AS g (n)) x"));
  }

  @Test
  void theSharesFollowTheMemoryLimit() throws Exception {
    List<String> lines =
        run(
            "-Xmx2g",
            url() + ";memoryLimit=128MB",
            0,
            "CREATE TABLE t AS SELECT repeat(n::text, 170) AS s FROM generate_series(100000, 299999) AS g (n)",
            "SELECT count(*) FROM (SELECT s FROM t GROUP BY s) x",
            "SELECT sum(bytes) FROM sys.memory");
    assertEquals("200000", lines.get(1));
    assertTrue(Long.parseLong(lines.get(2)) <= 96 << 20, lines.get(2));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-Duser.language=ar -Duser.country=SA",
        "-Duser.language=tr",
        "--limit-modules=java.se"
      })
  void theJvmDoesNotChangeResults(String flags) throws Exception {
    assertEquals(
        List.of("ok", "1", "1", "ok", "2020-01-02", "ok", "TITLE"),
        run(
            flags,
            url(),
            0,
            "CREATE SEQUENCE s",
            "SELECT nextval('s')",
            "SELECT last_value FROM s",
            "CREATE TABLE I AS SELECT DATE '2020-01-01' + INTERVAL '1' DAY AS d",
            "SELECT CAST(CAST(d AS DATE) AS VARCHAR) FROM i",
            "CHECKPOINT",
            "SELECT upper('title')"));
  }

  @Test
  void aRedeploymentLeavesNoClassLoader() throws Exception {
    try (ChildProcess host =
        ChildProcess.start(
            Redeployments.class,
            List.of("-XX:TieredStopAtLevel=1", "-XX:SoftRefLRUPolicyMSPerMB=0"),
            folder,
            url())) {
      assertEquals("collected", host.nextLine(120), host.errors());
    }
  }
}

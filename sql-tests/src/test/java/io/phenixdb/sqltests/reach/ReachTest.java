package io.phenixdb.sqltests.reach;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.sqltests.commands.Campaign;
import io.phenixdb.sqltests.expression.FunctionReachTest;
import io.phenixdb.sqltests.judge.Report;
import io.phenixdb.sqltests.judge.Search;
import io.phenixdb.sqltests.judge.Setup;
import io.phenixdb.sqltests.language.Item;
import io.phenixdb.sqltests.language.Occurrences;
import io.phenixdb.sqltests.language.Universe;
import io.phenixdb.sqltests.plain.PlainSqlTest;
import io.phenixdb.tests.program.ProgramsTest;
import io.phenixdb.tests.script.RealPostgres;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The generators run at least 95 % of the statement kinds, of the syntax nodes and of the functions
 * under a judge, and {@code not-reached.txt} has a reason for each of the others. {@value #REPORT}
 * has the counts. The syntax in {@code refused.txt} cannot succeed, and counts as not reached. The
 * seeds are fixed.
 */
@Tag("long")
class ReachTest {
  private static final String REPORT = "target/reach.tsv";

  /** The other generators have their own tests, so one seed of each suffices here. */
  private static final long SEED = 1;

  private final List<String> findings = new ArrayList<>();

  @Test
  void everyPartOfTheLanguageIsJudgedOrHasAReason(@TempDir Path folder) throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18 with pgvector");
    Reach reach = new Reach(Universe.items(), read("not-reached.txt"));
    addRefused(reach);
    try (RealPostgres postgres = RealPostgres.start(TestPostgres.version18().orElseThrow())) {
      reach.add("commands", Occurrences.in(commands(postgres)));
      try (Connection connection = postgres.connectToNewDatabase()) {
        reach.add("programs", Occurrences.in(ProgramsTest.judged(SEED, connection)));
      }
    }
    try (TestPostgres postgres = TestPostgres.start(TestPostgres.version18().orElseThrow())) {
      reach.add("queries", Occurrences.in(queries(postgres.createDatabase("generated"))));
      reach.add(
          "plain",
          Occurrences.in(PlainSqlTest.judged(SEED, postgres.createDatabase("plain"), folder)));
      reach.add("functions", functions(postgres));
    }
    Files.createDirectories(Path.of(REPORT).toAbsolutePath().getParent());
    Files.write(Path.of(REPORT), reach.lines());
    reach.summary().forEach(System.out::println);
    assertAll(
        () -> assertEquals(0, findings.size(), findings::getFirst),
        () -> assertEquals("", String.join("\n", reach.faults())));
  }

  /** The lines of a resource, each with a text, a bar and items. */
  private static Map<String, List<String>> read(String name) throws Exception {
    URL file = Objects.requireNonNull(ReachTest.class.getResource("/reach/" + name));
    return Files.readAllLines(Path.of(file.toURI())).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(" \\| ", 2))
        .collect(Collectors.toMap(line -> line[0], line -> List.of(line[1].split(" ", -1))));
  }

  /** Each statement must have its items, and fail for want of a feature or a function. */
  private void addRefused(Reach reach) throws Exception {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:refused");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (a integer, b text, at timestamp, list integer[])");
      for (Map.Entry<String, List<String>> line : read("refused.txt").entrySet()) {
        String sql = line.getKey();
        String state = assertThrows(SQLException.class, () -> statement.execute(sql)).getSQLState();
        if (Set.of("0A000", "42883").contains(state)
            && Occurrences.in(List.of(sql)).keySet().containsAll(line.getValue())) {
          reach.refuse(line.getValue(), sql);
        } else {
          findings.add(sql + " fails with " + state + ", or lacks " + line.getValue());
        }
      }
    }
  }

  private List<String> commands(RealPostgres postgres) throws Exception {
    Campaign campaign = new Campaign(postgres);
    for (int seed = 0; seed < campaign.round(); seed++) {
      campaign.run(seed);
    }
    System.out.println("Commands: " + campaign.counts());
    findings.addAll(campaign.findings());
    return campaign.judged();
  }

  private List<String> queries(String url) {
    Report report = new Report();
    new Search(report, Search.USUAL_REPLAYS).run(Setup.of(SEED, url), SEED);
    findings.addAll(report.findings());
    return report.judged();
  }

  /** A call also counts for its own function if the parser gives it another name. */
  private static Map<String, Integer> functions(TestPostgres postgres) throws Exception {
    Map<String, List<String>> calls = FunctionReachTest.judged(SEED, postgres);
    Map<String, Integer> counts =
        new HashMap<>(Occurrences.in(calls.values().stream().flatMap(List::stream).toList()));
    calls.forEach((name, own) -> counts.merge(Item.ofFunction(name), own.size(), Math::max));
    return counts;
  }
}

package io.phenixdb.sqltests.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.tests.script.Databases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The built-in functions give the values of PostgreSQL 18 for edge arguments. {@value #REPORT}
 * counts the calls of each, and lists the refusals and types that differ. {@code
 * -Dphenix.test.seed} and {@code -Dphenix.test.scale} choose other and more calls, and {@code
 * -Dphenix.test.url} the PostgreSQL port of another build.
 */
@Tag("long")
public class FunctionReachTest {
  private static final String REPORT = "target/function-reach.tsv";
  private static final int CALLS_A_FORM = 8;

  /** A rare form gets further calls until one has a value. */
  private static final int MAX_CALLS_A_FORM = 40;

  private static final String SETTINGS =
      "SET TIME ZONE 'America/New_York'; SET statement_timeout = '10s'";

  /** How a call compares. */
  private enum Verdict {
    /** The same value, which is not NULL. */
    VALUE,
    /** NULL, or an error, in both. */
    NO_VALUE,
    OTHER_TYPE,
    REFUSED,
    ACCEPTED,
    KNOWN,
    WRONG
  }

  private record Outcome(String state, String type, List<@Nullable String> values) {
    @Override
    public String toString() {
      return state.isEmpty() ? values + " (" + type + ")" : state + " " + type;
    }
  }

  private final Map<String, Map<Verdict, Integer>> counts = new TreeMap<>();
  private final Map<Verdict, Map<CallForms.Form, String>> examples = new EnumMap<>(Verdict.class);
  private final Pattern known =
      Pattern.compile(
          FunctionFiles.read("known-differences.txt").stream()
              .map(List::getLast)
              .collect(Collectors.joining("|")));

  private final Map<String, List<String>> judged = new TreeMap<>();

  @Test
  void functionsHaveTheValuesOfPostgres() throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18 with pgvector");
    try (TestPostgres server = TestPostgres.start(TestPostgres.version18().orElseThrow())) {
      run(
          server,
          Long.getLong("phenix.test.seed", 1),
          CALLS_A_FORM * Integer.getInteger("phenix.test.scale", 1));
    }
    report();
    assertNoneWrong();
  }

  /** Calls each form once, and returns the calls of each function that had the right value. */
  public static Map<String, List<String>> judged(long seed, TestPostgres server) throws Exception {
    FunctionReachTest test = new FunctionReachTest();
    test.run(server, seed, 1);
    test.assertNoneWrong();
    return test.judged;
  }

  private void run(TestPostgres server, long seed, int callsAForm) throws Exception {
    try (Databases database = Databases.openOnChosenBuild(Databases.Way.POSTGRES, "functions");
        Connection founder = database.connect();
        Connection engine =
            DriverManager.getConnection(
                founder.getMetaData().getURL().replace("user=phenix", "user=postgres"));
        Connection postgres = connect(server, engine.getCatalog())) {
      execute(postgres, SETTINGS);
      execute(engine, SETTINGS);
      for (String definition : CallObjects.DEFINITIONS) {
        execute(postgres, definition);
        try {
          execute(engine, definition);
        } catch (SQLException e) {
          // An earlier release may lack a kind of object.
          assertNotNull(System.getProperty("phenix.test.url"), e.getMessage());
        }
      }
      CallForms forms = new CallForms(BuiltInNames.callable(), postgres);
      for (CallForms.Form form : forms.forms()) {
        // Each form has its own seed, so a new function changes no other calls.
        Draw draw = new Draw(seed * 1_000_003 + form.toString().hashCode());
        int calls = form.kinds().isEmpty() ? 1 : callsAForm;
        for (int i = 0;
            i < calls || (i < MAX_CALLS_A_FORM && !judged.containsKey(form.function()));
            i++) {
          judge(form, forms.draw(form, draw), engine, postgres);
        }
      }
    }
  }

  private void assertNoneWrong() {
    assertEquals("", String.join("\n", examples.getOrDefault(Verdict.WRONG, Map.of()).values()));
  }

  /** Texts are ordered by code points, and letters of all scripts have a case. */
  private static Connection connect(TestPostgres server, String name) throws SQLException {
    try (Connection owner = DriverManager.getConnection(server.url("postgres"))) {
      execute(owner, "CREATE DATABASE " + name + " TEMPLATE template0 LOCALE 'C.UTF-8'");
    }
    Connection connection = DriverManager.getConnection(server.url(name));
    for (String extension : CallObjects.EXTENSIONS) {
      execute(connection, "CREATE EXTENSION " + extension);
    }
    return connection;
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private void judge(
      CallForms.Form form, CallForms.Call call, Connection engine, Connection postgres) {
    Outcome expected = run(postgres, call.plain());
    Outcome actual = run(engine, call.own());
    String example =
        "%s: %s gave %s, not %s"
            .formatted(form.function(), call.own(), actual, expected)
            .replace('\n', ' ');
    Verdict verdict = verdict(actual, expected);
    verdict = verdict == Verdict.WRONG && known.matcher(example).find() ? Verdict.KNOWN : verdict;
    counts
        .computeIfAbsent(form.function(), _ -> new EnumMap<>(Verdict.class))
        .merge(verdict, 1, Integer::sum);
    examples.computeIfAbsent(verdict, _ -> new LinkedHashMap<>()).putIfAbsent(form, example);
    if (verdict == Verdict.VALUE || verdict == Verdict.OTHER_TYPE) {
      judged.computeIfAbsent(form.function(), _ -> new ArrayList<>()).add(call.own());
    }
  }

  private static Outcome run(Connection connection, String query) {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      ResultSet rows = statement.executeQuery(query);
      List<@Nullable String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return new Outcome("", rows.getMetaData().getColumnTypeName(1), values);
    } catch (SQLException e) {
      String message = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      return new Outcome(Objects.requireNonNullElse(e.getSQLState(), "XX000"), message, List.of());
    }
  }

  private static Verdict verdict(Outcome actual, Outcome expected) {
    if (actual.state().startsWith("XX")) {
      return Verdict.WRONG;
    } else if (!expected.state().isEmpty()) {
      return actual.state().isEmpty() ? Verdict.ACCEPTED : Verdict.NO_VALUE;
    } else if (!actual.state().isEmpty()) {
      return Verdict.REFUSED;
    } else if (!actual.values().equals(expected.values()) && !areNear(actual, expected)) {
      return Verdict.WRONG;
    } else if (actual.values().stream().allMatch(Objects::isNull)) {
      return Verdict.NO_VALUE;
    }
    return actual.type().equals(expected.type()) ? Verdict.VALUE : Verdict.OTHER_TYPE;
  }

  /** Mathematical libraries, and the orders of sums, differ in the last bits of a double. */
  private static boolean areNear(Outcome actual, Outcome expected) {
    if (!actual.type().equals("float8")
        || !expected.type().equals("float8")
        || actual.values().size() != 1
        || expected.values().size() != 1
        || !(actual.values().getFirst() instanceof String own)
        || !(expected.values().getFirst() instanceof String other)) {
      return false;
    }
    double wanted = Double.parseDouble(other);
    return Double.isFinite(wanted)
        && Math.abs(Double.parseDouble(own) - wanted) <= 16 * Math.ulp(wanted);
  }

  private void report() throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add(
        Stream.of(Verdict.values())
            .map(Verdict::name)
            .collect(Collectors.joining("\t", "FUNCTION\t", "")));
    for (String function : counts.keySet()) {
      Map<Verdict, Integer> own = counts.getOrDefault(function, Map.of());
      lines.add(
          Stream.of(Verdict.values())
              .map(verdict -> own.getOrDefault(verdict, 0).toString())
              .collect(Collectors.joining("\t", function + "\t", "")));
    }
    examples.forEach((verdict, found) -> {
      if (verdict != Verdict.VALUE && verdict != Verdict.NO_VALUE) {
        found.values().forEach(example -> lines.add("# " + verdict + " " + example));
      }
    });
    Files.createDirectories(Path.of(REPORT).toAbsolutePath().getParent());
    Files.write(Path.of(REPORT), lines);
  }
}

package io.phenixdb.benchmarks.features;

import io.phenixdb.benchmarks.analytics.Answer;
import io.phenixdb.benchmarks.features.Servers.Side;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.sqltests.expression.CallForms;
import io.phenixdb.sqltests.expression.CallForms.Form;
import io.phenixdb.sqltests.expression.CallObjects;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Times each of the {@link CallForms} on the columns of a table. A call without arguments is
 * repeated as a statement of its own, once for every {@value #ROWS_A_STATEMENT} rows. Confined to
 * one thread.
 */
final class FunctionFeatures {
  private static final String DATABASE = "functions";
  private static final int ROWS_A_STATEMENT = 500;

  /** Answers are compared on this many rows of the table. */
  private static final int CHECKED_ROWS = 100;

  /** They need objects or constants that the forms lack, so {@link Block}s time them. */
  static final Set<String> TIMED_IN_BLOCKS =
      Set.of(
          "has_foreign_data_wrapper_privilege",
          "has_server_privilege",
          "pg_get_publication_tables",
          "pg_input_is_valid");

  private final Map<String, String> differences = FeatureFiles.table("differences.txt");
  private final Servers servers;
  private final Contest contest;

  /** The content of a table of arguments. Calls with equal ones share it. */
  private record Table(List<String> columns, int rows) {
    List<Integer> sizes() {
      return List.of(rows / Contest.SIZE_FACTOR, rows);
    }
  }

  FunctionFeatures(Servers servers, Contest contest) {
    this.servers = servers;
    this.contest = contest;
  }

  /** The forms of all built-in functions. Their signatures come from PostgreSQL. */
  static CallForms forms(Servers servers) throws Exception {
    try (Connection postgres = servers.open(Side.POSTGRES, DATABASE).getConnection()) {
      return new CallForms(BuiltInNames.callable(), postgres);
    }
  }

  void run() throws Exception {
    if (!contest.settings().maySelectFunctions()) {
      return;
    }
    CallForms forms = forms(servers);
    List<Form> selected =
        forms.forms().stream()
            .distinct()
            .filter(form -> contest.settings().selects(Group.FUNCTIONS, ColumnCall.name(form)))
            .toList();
    List<Statement> systems = new ArrayList<>();
    try {
      for (Side side : Servers.sides(contest.settings().peers())) {
        Servers.execute(servers.url(side, DATABASE), CallObjects.DEFINITIONS);
        systems.add(servers.open(side, DATABASE));
      }
      for (Map.Entry<Table, Map<String, ColumnCall>> calls :
          callsByTable(forms, selected, systems).entrySet()) {
        time(calls.getKey(), calls.getValue(), systems);
      }
    } finally {
      for (Statement system : systems) {
        system.getConnection().close();
      }
    }
  }

  /** A function fails the run if none of its forms can be called. */
  private Map<Table, Map<String, ColumnCall>> callsByTable(
      CallForms forms, List<Form> selected, List<Statement> systems) {
    ArgumentSearch search = new ArgumentSearch(forms, contest.settings().rows());
    Map<Table, Map<String, ColumnCall>> calls = new LinkedHashMap<>();
    Set<String> uncalled = new TreeSet<>(selected.stream().map(Form::function).toList());
    for (Form form : selected) {
      try {
        ColumnCall call = search.find(form, participants(form, systems));
        calls
            .computeIfAbsent(new Table(call.columns(), call.rows()), _ -> new LinkedHashMap<>())
            .putIfAbsent(ColumnCall.name(form), call);
        uncalled.remove(form.function());
      } catch (SQLException e) {
        contest.report().skip(Group.FUNCTIONS, ColumnCall.name(form) + ": " + e.getMessage());
      }
    }
    uncalled.removeAll(TIMED_IN_BLOCKS);
    uncalled.forEach(
        name -> contest.report().fail(Group.FUNCTIONS, name + ": no form can be called"));
    return calls;
  }

  private static List<Statement> participants(Form form, List<Statement> systems) {
    return ColumnCall.isInPostgres(form) ? systems : systems.subList(0, 1);
  }

  private void time(Table table, Map<String, ColumnCall> calls, List<Statement> systems)
      throws SQLException {
    try {
      for (Statement system : systems) {
        for (int rows : table.sizes()) {
          system.execute(
              "CREATE TABLE t" + rows + " AS " + ColumnCall.rows(table.columns, rows, 1));
          system.execute("VACUUM ANALYZE t" + rows);
        }
      }
      calls.forEach((name, call) -> {
        List<Cycle> cycles = new ArrayList<>();
        for (Statement system : participants(call.form(), systems)) {
          table.sizes().forEach(rows -> cycles.add(cycle(name, call, system, rows)));
        }
        contest.run(Group.FUNCTIONS, cycles);
      });
    } catch (SQLException e) {
      contest
          .report()
          .fail(Group.FUNCTIONS, calls.keySet().iterator().next() + ": " + e.getMessage());
    }
    for (Statement system : systems) {
      for (int rows : table.sizes()) {
        system.execute("DROP TABLE IF EXISTS t" + rows);
      }
    }
  }

  private Cycle cycle(String name, ColumnCall call, Statement system, int rows) {
    String timed = call.timed("t" + rows);
    String checked =
        call.results(
            "(SELECT * FROM t%s WHERE n %% %s = 0 ORDER BY n) t"
                .formatted(rows, rows / CHECKED_ROWS + 1));
    int repeats =
        call.columns().isEmpty() && !call.form().isOverRows()
            ? Math.ceilDiv(rows, ROWS_A_STATEMENT)
            : 1;
    List<Step> steps = new ArrayList<>();
    if (!differences.containsKey(call.form().function())) {
      steps.add(new Step(name, Step.Role.CHECK, () -> Step.execute(system, checked)));
    }
    steps.add(new Step(name, Step.Role.TIMED, () -> repeat(system, timed, repeats)));
    return new Cycle(steps);
  }

  private static Answer repeat(Statement system, String query, int times) throws SQLException {
    for (int i = 0; i < times; i++) {
      Step.execute(system, query);
    }
    return Step.NO_ANSWER;
  }
}

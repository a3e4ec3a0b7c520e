package io.phenixdb.benchmarks.features;

import io.phenixdb.benchmarks.analytics.Answer;
import io.phenixdb.sqltests.expression.CallForms;
import io.phenixdb.sqltests.expression.CallForms.Form;
import io.phenixdb.sqltests.generator.Draw;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds columns on which a form of a call has values. It prefers the expressions of {@code
 * columns.txt}, which change from row to row, and falls back on the constants of the form's lists.
 * Confined to one thread.
 */
final class ArgumentSearch {
  private static final int MAX_ATTEMPTS = 24;
  private static final int SAMPLE_ROWS = 100;

  /** The functions that are slow by design or plan a query, and get a hundredth of the rows. */
  private static final Pattern COSTLY =
      Pattern.compile("crypt|interpolated_average|session|hop|tumble");

  /** A text constant that is an argument, with its cast. */
  private static final Pattern CONSTANT = Pattern.compile("(?<=\\(|, )'[^']*'(::\\w+)?(?=[,)])");

  private final Map<String, String> changing = FeatureFiles.table("columns.txt");
  private final CallForms forms;
  private final int rows;

  ArgumentSearch(CallForms forms, int rows) {
    this.forms = forms;
    this.rows = rows;
  }

  /**
   * The first call that has a value on a sample of the rows in all systems.
   *
   * @throws SQLException the last error, if there is no such call
   */
  ColumnCall find(Form form, List<Statement> systems) throws SQLException {
    SQLException last = new SQLException("all results are NULL");
    ColumnCall onlyNulls = null;
    for (ColumnCall call : candidates(form)) {
      String sample = "(" + ColumnCall.rows(call.columns(), rows, rows / SAMPLE_ROWS + 1) + ") t";
      try {
        if (hasValue(call.results(sample), systems)) {
          // A row outside the sample may be out of the function's range.
          Step.execute(
              systems.getLast(),
              call.timed("(" + ColumnCall.rows(call.columns(), call.rows(), 1) + ") t"));
          return call;
        }
        onlyNulls = onlyNulls == null ? call : onlyNulls;
      } catch (SQLException e) {
        last = e;
      }
    }
    if (onlyNulls == null) {
      throw last;
    }
    return onlyNulls;
  }

  private List<ColumnCall> candidates(Form form) {
    int size =
        COSTLY.matcher(form.function()).matches()
            ? Math.max(Contest.SIZE_FACTOR, rows / 100)
            : rows;
    if (form.kinds().isEmpty()) {
      return List.of(withConstantsAsColumns(form), new ColumnCall(form, List.of(), size));
    }
    List<ColumnCall> calls = new ArrayList<>();
    Set<List<String>> seen = new HashSet<>();
    Draw draw = new Draw(form.toString().hashCode());
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      List<String> columns = new ArrayList<>();
      for (String kind : CallForms.concreteKinds(form)) {
        // A later argument tends to be a count, a position or a separator.
        boolean small = attempt > 0 || !columns.isEmpty();
        String expression =
            small ? changing.getOrDefault("small " + kind, changing.get(kind)) : changing.get(kind);
        boolean changes = attempt < 2 || draw.chance(100 - 100 * attempt / MAX_ATTEMPTS);
        columns.add(expression != null && changes ? expression : constant(form, kind, draw));
      }
      if (seen.add(columns)) {
        calls.add(new ColumnCall(form, columns, size));
      }
    }
    return calls;
  }

  /** A text may have a syntax of its own, for which another form of the function has a list. */
  private String constant(Form form, String kind, Draw draw) {
    List<String> kinds = new ArrayList<>();
    if (kind.equals("text")) {
      forms.forms().stream()
          .filter(other -> other.function().equals(form.function()))
          .flatMap(other -> CallForms.concreteKinds(other).stream())
          .filter(other ->
              !changing.containsKey(other)
                  && forms.constants(other).getFirst().endsWith(" AS text)"))
          .forEach(kinds::add);
    }
    return draw.of(
        forms.constants(kinds.isEmpty() ? kind : draw.of(kinds)).stream()
            .filter(each -> !each.startsWith("CAST(NULL"))
            .toList());
  }

  private ColumnCall withConstantsAsColumns(Form form) {
    List<String> columns = new ArrayList<>();
    Matcher constants = CONSTANT.matcher(ColumnCall.isInPostgres(form) ? form.own() : "");
    String call =
        constants.replaceAll(found -> {
          columns.add(found.group() + (found.group(1) == null ? "::text" : ""));
          return "\\$" + columns.size();
        });
    return new ColumnCall(
        columns.isEmpty() ? form : new Form(form.function(), List.of(), call, call), columns, rows);
  }

  private static boolean hasValue(String query, List<Statement> systems) throws SQLException {
    for (Statement system : systems.reversed()) {
      Answer answer = Step.execute(system, query);
      if (answer.rows().stream().allMatch(row -> row.getFirst().equals("null"))) {
        return false;
      }
    }
    return true;
  }
}

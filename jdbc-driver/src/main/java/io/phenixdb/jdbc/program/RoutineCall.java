package io.phenixdb.jdbc.program;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.spi.KeyRequest;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The text of a {@code CallableStatement}. The escape {@code {call name(...)}} becomes a CALL for a
 * procedure and a query for a function. Any other text runs as it is. The first row of the result
 * holds the OUT parameters.
 */
public final class RoutineCall implements Program {
  private final SqlText text;
  private final boolean escaped;
  private final boolean returnsValue;
  private final int nameStart;
  private final int nameEnd;
  private final List<Argument> arguments = new ArrayList<>();
  private final NavigableSet<Integer> outs = new TreeSet<>();
  private @Nullable Boolean procedure;
  private @Nullable List<List<Object>> signatures;
  private Execution.@Nullable Rows outRow;

  /**
   * An argument with {@code count} parameters after the first {@code skipped}, and its name in
   * named notation.
   */
  private record Argument(String sql, int skipped, int count, @Nullable String name) {}

  /** Reads a text; 42601 for a malformed escape. */
  public RoutineCall(String sql) throws SQLException {
    text = new SqlText(sql);
    escaped = text.is(0, "{");
    returnsValue = escaped && text.is(1, "?") && text.is(2, "=");
    nameStart = returnsValue ? 4 : escaped ? 2 : 1;
    int at = nameStart + 1;
    while (text.is(at, ".")) {
      at += 2;
    }
    nameEnd = at;
    boolean call = text.is(nameStart - 1, "call");
    if (call && text.is(at, "(")) {
      do {
        int from = at + 1;
        at = text.find(from, ",", ")");
        if (at > from || text.is(from - 1, ",") || text.is(at, ",")) {
          boolean named = text.is(from + 1, "=") && text.is(from + 2, ">");
          arguments.add(
              new Argument(
                  text.text(from, at),
                  text.parameters(0, from),
                  text.parameters(from, at),
                  named ? text.name(from) : null));
        }
      } while (text.is(at, ","));
      at++;
    }
    if (escaped
        && !(call && text.is(at, "}") && text.size() == at + (text.is(at + 1, ";") ? 2 : 1))) {
      throw SqlErrors.of("42601", "a call is written {call name(...)} or {? = call name(...)}");
    }
  }

  @Override
  public int parameterCount() {
    return text.parameters(0, text.size());
  }

  /** Makes a parameter an OUT parameter. */
  public void register(int index) throws SQLException {
    if (index < 1 || index > parameterCount()) {
      throw SqlErrors.of(
          SqlErrors.INVALID_INDEX,
          "parameter " + index + " of a statement that has " + parameterCount());
    }
    if (outs.add(index)) {
      outRow = null;
    }
  }

  /**
   * The index of the parameter that is the argument for a name; 07009 unless there is exactly one.
   */
  public int indexOf(String name, Connection connection) throws SQLException {
    if (signatures == null) {
      signatures = parameterNames(connection);
    }
    Set<Integer> found = new TreeSet<>();
    for (List<Object> names : signatures) {
      for (int i = 0; i < arguments.size() && arguments.size() <= names.size(); i++) {
        Argument argument = arguments.get(i);
        if (argument.count() == 1
            && String.valueOf(argument.name() == null ? names.get(i) : argument.name())
                .equalsIgnoreCase(name)) {
          found.add(argument.skipped() + 1);
        }
      }
    }
    if (found.size() != 1) {
      throw SqlErrors.of(
          SqlErrors.INVALID_INDEX,
          "the call has "
              + (found.isEmpty() ? "no" : "more than one")
              + " parameter named "
              + name);
    }
    return found.iterator().next();
  }

  private List<List<Object>> parameterNames(Connection connection) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(overloads("proargnames IS NOT NULL"))) {
      List<@Nullable Object> values = nameAndSchema();
      for (int i = 0; i < values.size(); i++) {
        query.setObject(i + 1, values.get(i));
      }
      List<List<Object>> names = new ArrayList<>();
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          names.add(Arrays.asList((Object[]) rows.getArray(1).getArray()));
        }
      }
      return names;
    }
  }

  public boolean hasOutParameters() {
    return !outs.isEmpty();
  }

  /** The row with the OUT parameters of the last execution. */
  public Execution.Rows outRow() throws SQLException {
    if (outRow == null) {
      throw SqlErrors.of(
          SqlErrors.INVALID_STATE, "register the OUT parameters and execute the call first");
    }
    return outRow;
  }

  /** The column of {@link #outRow} for a parameter, from 1. */
  public int column(int index) throws SQLException {
    if (!outs.contains(index)) {
      throw SqlErrors.of(
          SqlErrors.INVALID_INDEX, "parameter " + index + " is not registered as an OUT parameter");
    }
    List<String> labels =
        outRow().columns().metadata().stream().map(column -> column.label).toList();
    for (Argument argument : arguments) {
      if (argument.count() == 1
          && argument.skipped() + 1 == index
          && argument.name() != null
          && labels.contains(argument.name())) {
        return labels.indexOf(argument.name()) + 1;
      }
    }
    return outs.headSet(index).size() + 1;
  }

  @Override
  public List<Execution> run(Steps steps, Map<Integer, @Nullable Object> values)
      throws SQLException {
    outRow = null;
    Map<Integer, @Nullable Object> all = new HashMap<>(values);
    outs.forEach(index -> all.putIfAbsent(index, null));
    Execution result =
        escaped
            ? runEscape(steps, all, values.keySet())
            : steps.run(
                text.text(0, text.size()), Steps.slice(all, 0, parameterCount()), KeyRequest.NONE);
    if (outs.isEmpty()) {
      return List.of(result);
    }
    Execution.Rows rows = result.rows();
    int width = rows == null ? 0 : rows.columns().types().size();
    if (rows == null || width != outs.size()) {
      throw SqlErrors.of(
          "42601",
          "the call has returned "
              + width
              + " values, but "
              + outs.size()
              + " OUT parameters are registered");
    }
    if (!rows.cursor().next()) {
      throw SqlErrors.of("02000", "the call has returned no row for its OUT parameters");
    }
    outRow = rows;
    return List.of(new Execution(Execution.NO_RESULT, null, false, result.warnings()));
  }

  private Execution runEscape(Steps steps, Map<Integer, @Nullable Object> values, Set<Integer> set)
      throws SQLException {
    if (procedure == null) {
      procedure = !returnsValue && isProcedure(steps);
    }
    boolean isProcedure = procedure;
    StringJoiner call = new StringJoiner(", ", text.text(nameStart, nameEnd) + "(", ")");
    List<@Nullable Object> passed = new ArrayList<>();
    for (Argument argument : arguments) {
      int index = argument.skipped() + 1;
      // The OUT parameters of a function are not among its arguments.
      if (isProcedure || argument.count() != 1 || set.contains(index) || !outs.contains(index)) {
        call.add(argument.sql());
        passed.addAll(Steps.slice(values, argument.skipped(), argument.count()));
      }
    }
    return steps.run(
        isProcedure ? "CALL " + call : "SELECT * FROM " + call + " AS result",
        passed,
        KeyRequest.NONE);
  }

  private List<@Nullable Object> nameAndSchema() {
    List<@Nullable Object> names = new ArrayList<>();
    names.add(text.name(nameEnd - 1));
    if (nameEnd - nameStart > 1) {
      names.add(text.text(nameEnd - 3, nameEnd - 2));
    }
    return names;
  }

  /**
   * The query for the routines of this name that meet a condition; it takes {@link #nameAndSchema}.
   */
  private String overloads(String condition) {
    return "SELECT proargnames FROM pg_catalog.pg_proc WHERE "
        + condition
        + " AND proname = ? AND "
        + (nameEnd - nameStart > 1
            ? "pronamespace = to_regnamespace(?)"
            : "pg_function_is_visible(oid)");
  }

  private boolean isProcedure(Steps steps) throws SQLException {
    Execution.Rows found =
        steps.run(overloads("prokind = 'p'"), nameAndSchema(), KeyRequest.NONE).rows();
    return found != null && found.cursor().next();
  }
}

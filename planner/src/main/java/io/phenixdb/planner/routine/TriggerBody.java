package io.phenixdb.planner.routine;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.routine.BlockParser;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.routine.BlockPaths.End;
import io.phenixdb.planner.routine.BlockPaths.Failure;
import io.phenixdb.planner.routine.BlockPaths.Fork;
import io.phenixdb.planner.routine.BlockPaths.Way;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * What a trigger does for one kind of change, as expressions over the rows {@code new} and {@code
 * old}.
 *
 * @param assigned what columns of the new row hold afterwards; only those that the trigger sets
 * @param kept whether the row is written, or an expression that fails; null for always
 * @param reactions statements that follow
 */
public record TriggerBody(
    Map<String, SqlNode> assigned, @Nullable SqlNode kept, List<Reaction> reactions) {
  private static final Pattern ARGUMENT =
      Pattern.compile("\\btg_argv\\s*\\[\\s*(\\d+)\\s*]", Pattern.CASE_INSENSITIVE);

  /** The name of the row as it will be. */
  public static final String NEW = "new";

  /** The name of the row as it was. */
  public static final String OLD = "old";

  /**
   * A statement that changes rows.
   *
   * @param condition for which rows it runs, or null for all
   * @param statement null where the condition is computed for what it does
   */
  public record Reaction(@Nullable SqlNode condition, @Nullable SqlNode statement) {}

  /** Reads the body of a trigger's function. */
  public static TriggerBody of(
      TriggerDefinition trigger,
      FunctionDefinition function,
      TableDefinition table,
      TriggerDefinition.Event event) {
    RowVariables rows = new RowVariables(table, event);
    Map<String, SqlNode> known = new HashMap<>();
    known.put("tg_op", text(event.name()));
    known.put("tg_name", text(trigger.name()));
    known.put("tg_when", text(trigger.before() ? "BEFORE" : "AFTER"));
    known.put("tg_level", text(trigger.eachRow() ? "ROW" : "STATEMENT"));
    known.put("tg_table_name", text(table.name().name()));
    known.put("tg_relname", text(table.name().name()));
    known.put("tg_table_schema", text(table.name().schema()));
    known.put(
        "tg_nargs",
        SqlLiteral.createExactNumeric(
            Integer.toString(trigger.arguments().size()), SqlParserPos.ZERO));
    String body = withArguments(function.body(), trigger.arguments());
    Way way = BlockPaths.of(BlockParser.parse(body), known, rows);
    String condition = trigger.condition();
    if (condition != null) {
      SqlNode when = rows.in(PhenixParser.parseExpression(condition));
      SqlNode unchanged = new SqlIdentifier(NEW, SqlParserPos.ZERO);
      way = new Fork(when, way, new End(unchanged, Map.of(), List.of()));
    }
    Map<String, SqlNode> assigned = new LinkedHashMap<>();
    if (trigger.before() && trigger.eachRow() && event != TriggerDefinition.Event.DELETE) {
      for (ColumnDefinition column : table.columns()) {
        SqlNode value = value(way, column.name());
        if (!isUnchanged(value, column.name())) {
          assigned.put(column.name(), value);
        }
      }
    }
    List<Reaction> reactions = new ArrayList<>();
    addReactions(way, null, reactions);
    SqlNode kept = kept(way, trigger.before() && trigger.eachRow());
    if (!assigned.isEmpty() && !reactions.isEmpty()) {
      throw StatementErrors.unsupported(
          null,
          "function "
              + function.name().name()
              + " sets columns of NEW and changes other rows: a trigger does one of both",
          "make two functions and two triggers");
    }
    boolean always = kept instanceof SqlLiteral literal && Boolean.TRUE.equals(literal.getValue());
    return new TriggerBody(assigned, always ? null : kept, reactions);
  }

  /** The condition of a trigger with columns in the place of the whole rows NEW and OLD. */
  public static SqlNode withFields(SqlNode condition, TableDefinition table) {
    return new RowVariables(table, TriggerDefinition.Event.UPDATE).in(condition);
  }

  private static String withArguments(String body, List<String> arguments) {
    return ARGUMENT
        .matcher(body)
        .replaceAll(found -> {
          int index = Integer.parseInt(found.group(1));
          String value =
              index < arguments.size()
                  ? "'" + arguments.get(index).replace("'", "''") + "'"
                  : "NULL";
          return Matcher.quoteReplacement(value);
        });
  }

  private static SqlNode text(String value) {
    return SqlLiteral.createCharString(value, SqlParserPos.ZERO);
  }

  private static SqlNode truth(boolean value) {
    return SqlLiteral.createBoolean(value, SqlParserPos.ZERO);
  }

  private static SqlNode value(Way way, String column) {
    SqlNode unchanged = new SqlIdentifier(List.of(NEW, column), SqlParserPos.ZERO);
    return switch (way) {
      case Fork fork -> {
        SqlNode then = value(fork.then(), column);
        SqlNode otherwise = value(fork.otherwise(), column);
        boolean both = isUnchanged(then, column) && isUnchanged(otherwise, column);
        yield both ? unchanged : BlockPaths.choice(fork.condition(), then, otherwise);
      }
      case Failure ignored -> unchanged;
      case End end -> Objects.requireNonNullElse(end.values().get(NEW + "." + column), unchanged);
    };
  }

  private static boolean isUnchanged(SqlNode value, String column) {
    return value instanceof SqlIdentifier name && name.names.equals(List.of(NEW, column));
  }

  /**
   * Whether the row is written.
   *
   * @param mayDrop whether RETURN NULL leaves it out
   */
  private static SqlNode kept(Way way, boolean mayDrop) {
    return switch (way) {
      case Fork fork -> {
        SqlNode then = kept(fork.then(), mayDrop);
        SqlNode otherwise = kept(fork.otherwise(), mayDrop);
        boolean same =
            then instanceof SqlLiteral a
                && otherwise instanceof SqlLiteral b
                && Objects.equals(a.getValue(), b.getValue());
        yield same ? then : BlockPaths.choice(fork.condition(), then, otherwise);
      }
      case Failure failure ->
          FunctionCalls.cast(BlockPaths.raised(failure), "BOOLEAN", SqlParserPos.ZERO);
      case End end -> {
        SqlNode returned = end.returned();
        boolean nothing = returned instanceof SqlLiteral literal && literal.getValue() == null;
        boolean row =
            returned instanceof SqlIdentifier name
                && name.isSimple()
                && (name.getSimple().equals(NEW) || name.getSimple().equals(OLD));
        if (mayDrop && !nothing && !row) {
          throw StatementErrors.unsupported(
              null, "a trigger returns NEW, OLD or NULL, nothing else", null);
        }
        if (mayDrop && nothing && !end.changes().isEmpty()) {
          throw StatementErrors.unsupported(
              null,
              "a trigger that leaves a row out by RETURN NULL cannot change other rows",
              "let the application change them, or use a view");
        }
        yield truth(!mayDrop || !nothing);
      }
    };
  }

  private static void addReactions(Way way, @Nullable SqlNode condition, List<Reaction> reactions) {
    switch (way) {
      case Fork fork -> {
        addReactions(fork.then(), and(condition, fork.condition()), reactions);
        SqlNode not =
            SqlStdOperatorTable.IS_NOT_TRUE.createCall(
                SqlParserPos.ZERO, CopyingShuttle.copy(fork.condition()));
        addReactions(fork.otherwise(), and(condition, not), reactions);
      }
      case Failure ignored -> {}
      case End end ->
          end.changes()
              .forEach(change ->
                  reactions.add(
                      change.isA(SqlKind.DML)
                          ? new Reaction(condition, change)
                          : new Reaction(computed(condition, change), null)));
    }
  }

  /** A condition that computes an expression, for what that does, where another one holds. */
  private static SqlNode computed(@Nullable SqlNode condition, SqlNode expression) {
    SqlNode value =
        SqlStdOperatorTable.EQUALS.createCall(
            SqlParserPos.ZERO,
            FunctionCalls.cast(expression, "VARCHAR", SqlParserPos.ZERO),
            text(""));
    return condition == null ? value : BlockPaths.choice(condition, value, truth(false));
  }

  private static SqlNode and(@Nullable SqlNode left, SqlNode right) {
    return left == null
        ? right
        : SqlStdOperatorTable.AND.createCall(
            SqlParserPos.ZERO, CopyingShuttle.copy(left), CopyingShuttle.copy(right));
  }
}

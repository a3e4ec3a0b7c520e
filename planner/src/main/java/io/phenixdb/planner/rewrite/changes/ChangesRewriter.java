package io.phenixdb.planner.rewrite.changes;

import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.text;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.TableFunctionRule;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Resolves {@code TABLE(CHANGES('t', name => value, ...))} in FROM. Stateless. */
public final class ChangesRewriter {
  private static final String NAME = "CHANGES";
  private static final String CONSUMER = "CONSUMER";
  private static final Set<String> ARGUMENTS =
      Set.of("SINCE", "AFTER", CONSUMER, "WAIT", "MAX_ROWS", "CHILDREN");

  private ChangesRewriter() {}

  /**
   * The statement with every such call resolved; the same object when there was none.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 42P01 for an unknown table, 42883 for other
   *     arguments, 22023 for a table name that is no string literal
   */
  public static SqlNode rewrite(SqlNode root, PlanningContext context) {
    return Calls.withFunctions(
        root, ChangesRewriter::changes, call -> resolve(call, new CatalogNames(context), context));
  }

  /** The call of CHANGES in {@code TABLE(CHANGES(...))}, or null. */
  private static @Nullable SqlCall changes(SqlCall call) {
    return call.getKind() == SqlKind.COLLECTION_TABLE
            && call.operand(0) instanceof SqlCall function
            && !(function.getOperator() instanceof ChangesFunction)
            && function.getOperator().getName().toUpperCase(Locale.ROOT).equals(NAME)
        ? function
        : null;
  }

  private static SqlNode resolve(SqlCall call, CatalogNames names, PlanningContext context) {
    if (call.operandCount() < 1) {
      throw wrong(call);
    }
    boolean several = call.operand(0).getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR;
    List<SqlNode> listed =
        several ? call.<SqlCall>operand(0).getOperandList() : List.of(call.<SqlNode>operand(0));
    if (listed.isEmpty()) {
      throw wrong(call);
    }
    List<TableDefinition> named =
        listed.stream().map(each -> readable(tableName(each, call), names, context)).toList();
    Map<String, SqlNode> given = arguments(call);
    SqlNode consumer = given.get(CONSUMER);
    if (consumer != null && several) {
      throw StatementErrors.unsupported(
          call,
          "a consumer of several tables is not supported",
          "store the last commit_id, and pass it as AFTER");
    }
    if (consumer != null) {
      SqlIdentifier name = tableName(listed.getFirst(), call);
      given.put("AFTER", Consumers.of(name, context).position(consumer));
    }
    List<SqlNode> operands =
        List.of(
            typed(given.get("SINCE"), text("1970-01-01 00:00:00"), DataType.TIMESTAMP),
            typed(given.get("AFTER"), number(0), DataType.BIGINT),
            typed(given.get("WAIT"), text("0 seconds"), DataType.INTERVAL_MICROS),
            typed(given.get("MAX_ROWS"), number(Long.MAX_VALUE), DataType.BIGINT));
    Map<Long, TableDefinition> tables = new LinkedHashMap<>();
    for (TableDefinition table : named) {
      tables.put(table.id(), table);
      if (includesChildren(given.get("CHILDREN"))) {
        for (TableDefinition child : new Inheritance(context.catalog()).descendants(table)) {
          if (several) {
            requireReadable(child, call, context); // Its own columns are returned, too.
          }
          tables.put(child.id(), child);
        }
      }
    }
    return new ChangesFunction(List.copyOf(tables.values()), several, consumer != null)
        .table(call.getParserPosition(), operands);
  }

  private static SqlIdentifier tableName(SqlNode argument, SqlCall call) {
    if (!(argument instanceof SqlCharStringLiteral literal)) {
      throw StatementErrors.at(
          call,
          SqlState.INVALID_ARGUMENT,
          "CHANGES takes the name of a table as a string literal",
          "write CHANGES('table', SINCE => TIMESTAMP '2026-01-31 12:00:00')");
    }
    String text = Objects.requireNonNull(literal.getValueAs(String.class));
    return new SqlIdentifier(Identifiers.parts(text), literal.getParserPosition());
  }

  private static TableDefinition readable(
      SqlIdentifier name, CatalogNames names, PlanningContext context) {
    TableDefinition table = names.allStored(name, "tell its changes");
    requireReadable(table, name, context);
    return table;
  }

  private static void requireReadable(
      TableDefinition table, SqlNode place, PlanningContext context) {
    new AccessCheck(context).require(Privilege.SELECT, table);
    if (RowConditions.of(context, table) != null) {
      throw StatementErrors.unsupported(
          place,
          "the changes of a table under row level security are not supported",
          "read them as its owner");
    }
  }

  private static boolean includesChildren(@Nullable SqlNode argument) {
    if (argument == null) {
      return true;
    }
    if (argument instanceof SqlLiteral literal && literal.getValue() instanceof Boolean value) {
      return value;
    }
    throw StatementErrors.at(
        argument, SqlState.INVALID_ARGUMENT, "CHILDREN of CHANGES must be TRUE or FALSE");
  }

  /** The arguments behind the table, by their names in upper case. */
  private static Map<String, SqlNode> arguments(SqlCall call) {
    Map<String, SqlNode> given = new HashMap<>();
    for (SqlNode operand : call.getOperandList().subList(1, call.operandCount())) {
      if (operand.getKind() != SqlKind.ARGUMENT_ASSIGNMENT) {
        throw wrong(operand);
      }
      SqlCall assignment = (SqlCall) operand;
      String name = CatalogNames.last(assignment.operand(1)).toUpperCase(Locale.ROOT);
      if (!ARGUMENTS.contains(name) || given.put(name, assignment.operand(0)) != null) {
        throw wrong(operand);
      }
    }
    if (given.containsKey(CONSUMER) && given.containsKey("AFTER")) {
      throw wrong(call);
    }
    return given;
  }

  private static SqlNode typed(@Nullable SqlNode value, SqlNode otherwise, DataType type) {
    return cast(Objects.requireNonNullElse(value, otherwise), type);
  }

  private static RuntimeException wrong(SqlNode place) {
    return StatementErrors.at(
        place,
        SqlState.UNDEFINED_FUNCTION,
        "CHANGES takes a table, then by name SINCE, AFTER or CONSUMER, WAIT, MAX_ROWS and CHILDREN",
        "write CHANGES('table', SINCE => TIMESTAMP '2026-01-31 12:00:00')");
  }

  /** The rule that gives the changes of a table their operator. */
  public static RelOptRule rule() {
    return new TableFunctionRule<>(ChangesFunction.class, ChangesRel::new);
  }
}

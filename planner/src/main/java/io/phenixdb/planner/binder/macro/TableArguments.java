package io.phenixdb.planner.binder.macro;

import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;

/**
 * The arguments of a function in FROM that reads a table, by place or by name: {@code DATA} is the
 * table or query, {@code KEY} or its {@code PARTITION BY} what keeps its series apart. Confined to
 * one call.
 */
public final class TableArguments {
  private final SqlCall call;
  private final String usage;
  private final Map<String, SqlNode> given = new HashMap<>();

  private final List<String> keys = new ArrayList<>();

  /**
   * Reads them.
   *
   * @param places the names of those without a name, in their order
   * @param names all that there may be
   * @param usage the syntax that is shown in errors
   */
  public TableArguments(SqlCall call, List<String> places, List<String> names, String usage) {
    this.call = call;
    this.usage = usage;
    for (int i = 0; i < call.operandCount(); i++) {
      SqlNode operand = call.operand(i);
      String name = i < places.size() ? places.get(i) : "";
      if (operand.getKind() == SqlKind.ARGUMENT_ASSIGNMENT) {
        name =
            ((SqlIdentifier) ((SqlCall) operand).operand(1)).getSimple().toUpperCase(Locale.ROOT);
        operand = ((SqlCall) operand).operand(0);
      }
      if (!names.contains(name) || given.put(name, operand) != null) {
        throw wrong(operand);
      }
    }
    given.put("DATA", data(required("DATA")));
    if (has("KEY")) {
      columns("KEY").forEach(key -> keys.add(name(key)));
    }
  }

  public boolean has(String name) {
    return given.containsKey(name);
  }

  public SqlNode required(String name) {
    SqlNode node = given.get(name);
    if (node == null) {
      throw wrong(call);
    }
    return node;
  }

  /** The columns that keep series apart. */
  public List<String> keys() {
    return keys;
  }

  /** The one column that a DESCRIPTOR names, as a simple name at its position. */
  public SqlIdentifier column(String name) {
    SqlNode column = only(name);
    return new SqlIdentifier(name(column), column.getParserPosition());
  }

  private RuntimeException wrong(SqlNode place) {
    return StatementErrors.at(
        place,
        SqlState.SYNTAX_ERROR,
        "these are not the arguments of " + call.getOperator().getName(),
        usage);
  }

  /** A table or query, without its keys. */
  private SqlNode data(SqlNode node) {
    if (node.getKind() == SqlKind.SET_SEMANTICS_TABLE) {
      SqlCall partitioned = (SqlCall) node;
      ((SqlNodeList) partitioned.operand(1)).forEach(key -> keys.add(name(key)));
      return data(partitioned.operand(0));
    }
    if (node.getKind() == SqlKind.EXPLICIT_TABLE) {
      return Selects.all(((SqlCall) node).operand(0));
    }
    if (!node.isA(SqlKind.QUERY) && !(node instanceof SqlIdentifier)) {
      throw wrong(node);
    }
    return node;
  }

  private SqlNode only(String name) {
    List<SqlNode> columns = columns(name);
    if (columns.size() > 1) {
      throw wrong(required(name));
    }
    return columns.getFirst();
  }

  private List<SqlNode> columns(String name) {
    SqlNode descriptor = required(name);
    if (!(descriptor instanceof SqlCall names)
        || !names.getOperator().getName().equalsIgnoreCase("DESCRIPTOR")
        || names.operandCount() == 0) {
      throw wrong(descriptor);
    }
    return names.getOperandList();
  }

  private String name(SqlNode column) {
    if (!(column instanceof SqlIdentifier name)) {
      throw wrong(column);
    }
    return name.names.getLast();
  }
}

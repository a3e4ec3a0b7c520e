package io.phenixdb.parser.dml;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.Selects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * A column, or a part of one, that INSERT or SET names.
 *
 * @param path the steps of a {@link PartAssignment}; empty for the whole column
 */
public record ColumnTarget(SqlIdentifier column, List<SqlNode> path) {

  /**
   * The target of a dotted name and the steps behind it.
   *
   * @param tables the name and the alias of the table, which may stand before the column
   */
  public static ColumnTarget of(SqlIdentifier name, List<SqlNode> steps, List<String> tables) {
    int column = name.names.size() - 1;
    while (column > 0 && !tables.contains(name.names.get(column - 1))) {
      column--;
    }
    List<SqlNode> path = new ArrayList<>();
    for (int i = column + 1; i < name.names.size(); i++) {
      path.add(PartAssignment.field(name.getComponent(i)));
    }
    path.addAll(steps);
    return new ColumnTarget(name.getComponent(0, column + 1), path);
  }

  /** The names by which a statement knows its table; expressions use the last one. */
  public static List<String> tables(SqlIdentifier table, @Nullable SqlIdentifier alias) {
    return alias == null
        ? List.of(table.names.getLast())
        : List.of(table.names.getLast(), alias.getSimple());
  }

  /**
   * Adds an assignment of SET. An earlier one to a part of the same column becomes a part of it.
   */
  public void assign(List<SqlNode> assignments, SqlNode value, String table) {
    SqlParserPos position = column.getParserPosition().plus(value.getParserPosition());
    if (path.isEmpty()) {
      assignments.add(new Assignment(position, column, value));
      return;
    }
    SqlNode container =
        new SqlIdentifier(List.of(table, column.names.getLast()), column.getParserPosition());
    for (SqlNode earlier : List.copyOf(assignments)) {
      if (earlier instanceof Assignment other && other.column.names.equals(column.names)) {
        container = other.value;
        assignments.remove(earlier);
      }
    }
    assignments.add(
        new Assignment(position, column, new PartAssignment(container, value, path).call()));
  }

  /** The columns of an INSERT; one whose parts are named stands there once. */
  public static SqlNodeList columns(List<ColumnTarget> targets) {
    List<SqlNode> columns = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      if (first(targets, i) == i) {
        columns.add(targets.get(i).column());
      }
    }
    return new SqlNodeList(columns, SqlParserPos.sum(columns));
  }

  /**
   * The position of the first target that names a part of the same column as the one at a position.
   */
  private static int first(List<ColumnTarget> targets, int position) {
    ColumnTarget target = targets.get(position);
    for (int i = 0; i < position && !target.path().isEmpty(); i++) {
      if (!targets.get(i).path().isEmpty()
          && targets.get(i).column().names.equals(target.column().names)) {
        return i;
      }
    }
    return position;
  }

  /** The source of an INSERT with a value for each of its {@link #columns}. */
  public static SqlNode source(List<ColumnTarget> targets, SqlNode source) {
    if (targets.stream().allMatch(target -> target.path().isEmpty())) {
      return source;
    }
    SqlParserPos position = source.getParserPosition();
    if (source.getKind() == SqlKind.VALUES) {
      return SqlStdOperatorTable.VALUES.createCall(
          position,
          ((SqlCall) source)
              .getOperandList().stream()
                  .map(row ->
                      SqlStdOperatorTable.ROW.createCall(
                          position,
                          values(
                              targets,
                              row.getKind() == SqlKind.ROW
                                  ? ((SqlCall) row).getOperandList()
                                  : List.of(row))))
                  .toList());
    }
    List<SqlNode> names = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      names.add(new SqlIdentifier("value" + i, position));
    }
    List<SqlNode> alias = new ArrayList<>(List.of(source, new SqlIdentifier("source", position)));
    alias.addAll(names);
    boolean constants =
        source instanceof SqlSelect select && select.getSelectList().size() == names.size();
    for (int i = 0; constants && i < names.size(); i++) {
      // A string takes the type of its target, which it would not as the column of a subquery.
      if (((SqlSelect) source).getSelectList().get(i) instanceof SqlLiteral literal) {
        names.set(i, literal);
      }
    }
    return Selects.of(
        position,
        new SqlNodeList(values(targets, names), position),
        SqlStdOperatorTable.AS.createCall(position, alias),
        null);
  }

  private static List<SqlNode> values(List<ColumnTarget> targets, List<SqlNode> given) {
    if (given.size() != targets.size()) {
      throw ParseError.syntax(
          targets.getFirst().column().getParserPosition(),
          "INSERT names " + targets.size() + " columns, but gives " + given.size() + " values",
          "write a value for each column");
    }
    Map<Integer, SqlNode> values = new LinkedHashMap<>();
    for (int i = 0; i < targets.size(); i++) {
      List<SqlNode> path = targets.get(i).path();
      int first = first(targets, i);
      SqlNode container =
          values.getOrDefault(first, SqlLiteral.createNull(given.get(i).getParserPosition()));
      values.put(
          first,
          path.isEmpty() ? given.get(i) : new PartAssignment(container, given.get(i), path).call());
    }
    return List.copyOf(values.values());
  }
}

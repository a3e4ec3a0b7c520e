package io.phenixdb.planner.rewrite.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Spreads variables that are rows into their fields: {@code NEW.*}, {@code to_jsonb(OLD)}, {@code
 * NEW IS DISTINCT FROM OLD}, {@code r IS NULL}. Anywhere else such a variable is a ROW of its
 * fields.
 */
public final class RowVariables extends SqlShuttle {
  /** The name of a trigger's row as it will be. */
  public static final String NEW = "new";

  /** The name of a trigger's row as it was. */
  public static final String OLD = "old";

  /** The operator of a row whose operands are its fields. */
  private static final class Fields extends SqlSpecialOperator {
    private final DeclaredType.Row type;
    private final boolean spread;
    private final SqlNode present;

    Fields(DeclaredType.Row type, boolean spread, SqlNode present) {
      super("ROW VARIABLE", SqlKind.OTHER);
      this.type = type;
      this.spread = spread;
      this.present = present;
    }

    /** A value, or NULL if the row is NULL. */
    SqlNode ifPresent(SqlNode value) {
      return new SqlCase(
          SqlParserPos.ZERO,
          null,
          SqlNodeList.of(present),
          SqlNodeList.of(value),
          SqlLiteral.createNull(SqlParserPos.ZERO));
    }
  }

  /**
   * What stands for a row until {@link #in} replaces it.
   *
   * @param spread whether it is written with a star
   * @param present false if the row is NULL, which differs from a row of NULLs
   */
  static SqlNode row(DeclaredType.Row type, boolean spread, List<SqlNode> fields, SqlNode present) {
    return new Fields(type, spread, present).createCall(SqlParserPos.ZERO, fields);
  }

  /** The condition of a trigger with the columns of its table in the place of NEW and OLD. */
  public static SqlNode withFields(SqlNode condition, TableDefinition table) {
    DeclaredType.Row type = DeclaredType.Row.of(table);
    Function<SqlIdentifier, SqlNode> rows =
        name -> {
          String first = name.names.getFirst();
          if (!(name.isSimple() || name.isStar()) || !(first.equals(NEW) || first.equals(OLD))) {
            return name;
          }
          return row(
              type,
              name.isStar(),
              type.fields().stream()
                  .<SqlNode>map(field -> Trees.name(first, field.name()))
                  .toList(),
              Trees.truth(true));
        };
    return new RowVariables().in(Calls.withNames(condition, rows));
  }

  /** A tree with fields in the place of rows. */
  SqlNode in(SqlNode node) {
    return requireNonNull(node.accept(this));
  }

  private static @Nullable Fields fieldsOf(@Nullable SqlNode node) {
    return node instanceof SqlCall call && call.getOperator() instanceof Fields fields
        ? fields
        : null;
  }

  @Override
  public SqlNode visit(SqlNodeList list) {
    return new SqlNodeList(spread(list), list.getParserPosition());
  }

  private List<SqlNode> spread(List<SqlNode> nodes) {
    List<SqlNode> all = new ArrayList<>();
    for (SqlNode node : nodes) {
      if (fieldsOf(node) instanceof Fields fields && fields.spread) {
        all.addAll(((SqlCall) node).getOperandList());
      } else {
        all.add(node == null ? null : in(node));
      }
    }
    return all;
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    SqlParserPos position = call.getParserPosition();
    if (call.getOperator() instanceof Fields row) {
      // The cast keeps the names of the fields.
      return row.ifPresent(
          Trees.cast(
              SqlStdOperatorTable.ROW.createCall(position, call.getOperandList()),
              DataType.of(row.type.asValue())));
    }
    if (call.getKind() == SqlKind.ROW) {
      return SqlStdOperatorTable.ROW.createCall(position, spread(call.getOperandList()));
    }
    Fields fields = call.operandCount() == 0 ? null : fieldsOf(call.getOperandList().getFirst());
    if (fields == null) {
      return super.visit(call);
    }
    List<SqlNode> values = call.<SqlCall>operand(0).getOperandList();
    if (call.getKind() == SqlKind.DOT) {
      int field = fields.type.asValue().position(call.operand(1).toString());
      return field < 0 ? super.visit(call) : values.get(field);
    }
    if (call.isA(Set.of(SqlKind.IS_NULL, SqlKind.IS_NOT_NULL))) {
      return joined(
          SqlStdOperatorTable.AND,
          values.size(),
          i -> call.getOperator().createCall(position, values.get(i)));
    }
    if (call.isA(
            Set.of(
                SqlKind.IS_DISTINCT_FROM,
                SqlKind.IS_NOT_DISTINCT_FROM,
                SqlKind.EQUALS,
                SqlKind.NOT_EQUALS))
        && fieldsOf(call.operand(1)) instanceof Fields other
        && other.type.fields().size() == values.size()) {
      return compared(call, fields, other);
    }
    return switch (call.getOperator().getName().toLowerCase(Locale.ROOT)) {
      case "to_json", "row_to_json" ->
          fields.ifPresent(object("json_build_object", fields.type, values));
      case "to_jsonb" -> fields.ifPresent(object("jsonb_build_object", fields.type, values));
      default -> super.visit(call);
    };
  }

  /** Rows in variables compare as composite values do: a NULL field equals a NULL field. */
  private static SqlNode compared(SqlCall comparison, Fields one, Fields other) {
    SqlParserPos position = comparison.getParserPosition();
    SqlCall left = comparison.operand(0);
    SqlCall right = comparison.operand(1);
    SqlNode differs =
        SqlStdOperatorTable.OR.createCall(
            position,
            SqlStdOperatorTable.NOT_EQUALS.createCall(position, one.present, other.present),
            joined(
                SqlStdOperatorTable.OR,
                left.operandCount(),
                i ->
                    SqlStdOperatorTable.IS_DISTINCT_FROM.createCall(
                        position, left.operand(i), right.operand(i))));
    SqlNode result =
        comparison.isA(Set.of(SqlKind.IS_DISTINCT_FROM, SqlKind.NOT_EQUALS))
            ? differs
            : SqlStdOperatorTable.NOT.createCall(position, differs);
    return comparison.isA(Set.of(SqlKind.EQUALS, SqlKind.NOT_EQUALS))
        ? one.ifPresent(other.ifPresent(result))
        : result;
  }

  private static SqlNode joined(SqlOperator operator, int count, IntFunction<SqlNode> part) {
    return IntStream.range(0, count)
        .mapToObj(part)
        .reduce((a, b) -> operator.createCall(SqlParserPos.ZERO, a, b))
        .orElseThrow();
  }

  private static SqlNode object(String function, DeclaredType.Row type, List<SqlNode> values) {
    List<SqlNode> members = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      members.add(SqlLiteral.createCharString(type.fields().get(i).name(), SqlParserPos.ZERO));
      members.add(values.get(i));
    }
    return FunctionOperator.call(function, SqlParserPos.ZERO, members);
  }
}

package io.phenixdb.parser.dml;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.tree.Identifiers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * An assignment to an element, a slice or a field as the new value of the whole column. In the tree
 * it is a call: {@code a[1].f = v} is {@code a = assign_part(a, v, 1, part_field('f'))}.
 *
 * @param container the old value
 * @param path subscripts, and the calls that {@link #fieldOf} and {@link #sliceOf} recognize
 */
public record PartAssignment(SqlNode container, SqlNode value, List<SqlNode> path) {
  private static final String FUNCTION = "assign_part";
  private static final String FIELD = "part_field";
  private static final String SLICE = "part_slice";

  /** The assignment that a node is, or null. */
  public static @Nullable PartAssignment of(SqlNode node) {
    List<SqlNode> operands = operands(node, FUNCTION);
    return operands.size() < 3
        ? null
        : new PartAssignment(
            operands.get(0), operands.get(1), operands.subList(2, operands.size()));
  }

  /** The name of the field that a step selects, or null. */
  public static @Nullable String fieldOf(SqlNode step) {
    List<SqlNode> operands = operands(step, FIELD);
    return operands.size() == 1 && operands.getFirst() instanceof SqlCharStringLiteral name
        ? name.getValueAs(String.class)
        : null;
  }

  /** The two bounds of a step that is a slice; none for another step. */
  public static List<SqlNode> sliceOf(SqlNode step) {
    List<SqlNode> operands = operands(step, SLICE);
    return operands.size() == 2 ? operands : List.of();
  }

  private static List<SqlNode> operands(SqlNode node, String function) {
    return node instanceof SqlBasicCall call
            && call.getOperator().getName().equalsIgnoreCase(function)
        ? call.getOperandList()
        : List.of();
  }

  /** The step for what stands between brackets. */
  public static SqlNode subscript(SqlNode subscript) {
    return subscript instanceof SqlNodeList bounds
        ? FunctionOperator.call(SLICE, bounds.getParserPosition(), bounds.getList())
        : subscript;
  }

  /** The step for a field. */
  public static SqlNode field(SqlIdentifier name) {
    SqlParserPos position = name.getParserPosition();
    return FunctionOperator.call(
        FIELD, position, List.of(SqlLiteral.createCharString(name.getSimple(), position)));
  }

  /** The call as SQL, for a variable or a parameter such as {@code $1}, and steps in SQL. */
  public static String text(List<String> variable, String value, List<String> path) {
    String name =
        variable.stream()
            .map(part -> part.startsWith("$") ? part : Identifiers.text(part))
            .collect(Collectors.joining("."));
    return "%s(%s, (%s), %s)".formatted(FUNCTION, name, value, String.join(", ", path));
  }

  /** The step for a field, as SQL. */
  public static String fieldText(String name) {
    return FIELD + "('" + name.replace("'", "''") + "')";
  }

  /** The step for a slice, as SQL. */
  public static String sliceText(String first, String last) {
    return SLICE + "(" + first + ", " + last + ")";
  }

  /** Returns the call; 0A000 when the value is DEFAULT. */
  SqlNode call() {
    if (value.getKind() == SqlKind.DEFAULT) {
      throw ParseError.unsupported(
          value.getParserPosition(),
          "an element or a field cannot be set to DEFAULT",
          "write the value");
    }
    List<SqlNode> operands = new ArrayList<>(List.of(container, value));
    operands.addAll(path);
    return FunctionOperator.call(FUNCTION, value.getParserPosition(), operands);
  }
}

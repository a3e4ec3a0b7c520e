package io.phenixdb.parser.expression;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.InferTypes;
import org.jspecify.annotations.Nullable;

/**
 * {@code array[first:last]}: its right operand is the list of the two positions, its call that of
 * {@value #FUNCTION}.
 */
public final class ArraySlice extends SqlBinaryOperator {
  /** The function that the brackets stand for. */
  public static final String FUNCTION = "array_slice";

  /** As tight as the brackets around one position. */
  private static final int PRECEDENCE = 100;

  private final int dimension;

  /** The brackets for a dimension, counted from 1. A single position in them is the last one. */
  public ArraySlice(int dimension) {
    super("[:]", SqlKind.OTHER, PRECEDENCE, true, null, InferTypes.FIRST_KNOWN, null);
    this.dimension = dimension;
  }

  /** Both positions; one that is left out is that of the array's end. */
  public static SqlNodeList bounds(
      SqlParserPos position, @Nullable SqlNode first, @Nullable SqlNode last) {
    return new SqlNodeList(
        List.of(
            first == null ? SqlLiteral.createExactNumeric("1", position) : first,
            last == null
                ? SqlLiteral.createExactNumeric(Integer.toString(Integer.MAX_VALUE), position)
                : last),
        position);
  }

  @Override
  @SuppressWarnings("NullAway") // both operands are there, Calcite's annotation does not say so
  public SqlCall createCall(
      @Nullable SqlLiteral functionQualifier,
      SqlParserPos position,
      @Nullable SqlNode... operands) {
    List<SqlNode> arguments = new ArrayList<>(List.of(operands[0]));
    arguments.addAll(
        operands[1] instanceof SqlNodeList range ? range : bounds(position, null, operands[1]));
    if (dimension > 1) {
      arguments.add(SqlLiteral.createExactNumeric(Integer.toString(dimension), position));
    }
    return FunctionOperator.call(FUNCTION, position, arguments);
  }
}

package io.phenixdb.parser.vector;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.expression.IntervalLiterals;
import io.phenixdb.parser.type.ExtendedTypeNameSpec;
import io.phenixdb.parser.type.IntervalTypeNameSpec;
import io.phenixdb.parser.type.TypeNames;
import io.phenixdb.parser.type.VectorElement;
import io.phenixdb.parser.type.VectorTypeNameSpec;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Makes casts. All spellings of a vector literal become {@code CAST('[1,2]' AS VECTOR(2))}: where
 * the type names no dimension and the operand is a string literal or an array constructor, the
 * dimension is counted here.
 */
public final class VectorLiterals {

  private VectorLiterals() {}

  /** Returns {@code VECTOR 'text'} as a cast. */
  public static SqlNode literal(SqlParserPos position, SqlNode text) {
    SqlDataTypeSpec type =
        new SqlDataTypeSpec(
            new VectorTypeNameSpec(
                VectorTypeNameSpec.UNSPECIFIED_DIMENSION, VectorElement.FLOAT32, position),
            position);
    return cast(SqlStdOperatorTable.CAST, position, text, type);
  }

  /**
   * Returns {@code B'101'} as a cast to a vector of bits. A single bit is a text, which becomes
   * what stands beside it: a BOOLEAN, or a vector of one bit.
   */
  public static SqlNode bits(SqlParserPos position, String image) {
    String digits = image.substring(2, image.length() - 1);
    if (digits.isEmpty()) {
      return TypeNames.typed(
          position,
          new ExtendedTypeNameSpec("varbit", RelDataType.PRECISION_NOT_SPECIFIED, position),
          SqlLiteral.createCharString("", position));
    }
    if (digits.length() == 1) {
      return SqlLiteral.createCharString(digits, position);
    }
    SqlDataTypeSpec type =
        new SqlDataTypeSpec(
            new VectorTypeNameSpec(digits.length(), VectorElement.BINARY, position), position);
    return cast(
        SqlStdOperatorTable.CAST, position, SqlLiteral.createCharString(digits, position), type);
  }

  /** Returns a cast of one operand to a type. */
  public static SqlCall cast(
      SqlFunction function, SqlParserPos position, SqlNode operand, SqlNode type) {
    if (operand instanceof SqlCharStringLiteral literal
        && type instanceof SqlDataTypeSpec spec
        && spec.getTypeNameSpec() instanceof IntervalTypeNameSpec name) {
      SqlNode interval =
          IntervalLiterals.of(
              literal.getParserPosition(), literal.getValueAs(String.class), name.qualifier());
      return function.createCall(position, interval, type);
    }
    return function.createCall(position, operand, completed(operand, type));
  }

  /** Returns a cast with the operands of CAST's text: value, type and perhaps a format. */
  public static SqlCall cast(SqlFunction function, SqlParserPos position, List<SqlNode> operands) {
    return operands.size() == 2
        ? cast(function, position, operands.get(0), operands.get(1))
        : function.createCall(position, operands);
  }

  private static SqlNode completed(SqlNode operand, SqlNode type) {
    if (!(type instanceof SqlDataTypeSpec spec)
        || !(spec.getTypeNameSpec() instanceof VectorTypeNameSpec vector)
        || vector.dimension() != VectorTypeNameSpec.UNSPECIFIED_DIMENSION) {
      return type;
    }
    int dimension = dimensionOf(operand);
    if (dimension == VectorTypeNameSpec.UNSPECIFIED_DIMENSION) {
      return type;
    }
    if (dimension < 1 || dimension > VectorTypeNameSpec.MAX_DIMENSION) {
      throw ParseError.invalidText(
          operand.getParserPosition(),
          "a vector of " + dimension + " components",
          "a vector has 1 to " + VectorTypeNameSpec.MAX_DIMENSION + " components");
    }
    return new SqlDataTypeSpec(
        new VectorTypeNameSpec(dimension, vector.element(), type.getParserPosition()),
        type.getParserPosition());
  }

  private static int dimensionOf(SqlNode operand) {
    if (operand instanceof SqlCharStringLiteral literal) {
      return dimension(literal.getValueAs(String.class), literal.getParserPosition());
    }
    if (operand.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR) {
      return ((SqlCall) operand).operandCount();
    }
    return VectorTypeNameSpec.UNSPECIFIED_DIMENSION;
  }

  /**
   * Counts the numbers of a text such as {@code [1, 2.5, -3e4]} and checks that each is a finite
   * number.
   */
  public static int dimension(String text, SqlParserPos position) {
    String trimmed = text.strip();
    if (trimmed.length() < 2 || trimmed.charAt(0) != '[' || !trimmed.endsWith("]")) {
      throw malformed(text, position);
    }
    String body = trimmed.substring(1, trimmed.length() - 1);
    if (body.isBlank()) {
      return 0;
    }
    int count = 0;
    for (String component : body.split(",", -1)) {
      requireFinite(component.strip(), position);
      count++;
    }
    return count;
  }

  private static void requireFinite(String component, SqlParserPos position) {
    float value;
    try {
      value = Float.parseFloat(component);
    } catch (NumberFormatException e) {
      throw malformed(component, position);
    }
    if (!Float.isFinite(value)) {
      throw ParseError.invalidText(
          position,
          "the vector component '" + component + "' is no finite 32-bit number",
          "components must be finite");
    }
  }

  private static ParseError malformed(String text, SqlParserPos position) {
    String shown = text.length() <= 40 ? text : text.substring(0, 40) + "...";
    return ParseError.invalidText(
        position, "'" + shown + "' is no vector", "write the components as '[1, 2.5, -3]'");
  }
}

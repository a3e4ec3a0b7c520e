package io.phenixdb.planner.rewrite.call;

import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code id = ANY ('{1,3,5}')}: an array in a text, as PostgreSQL's clients write it. Stateless.
 */
public final class ArrayLiterals {
  private static final Pattern PLAIN = Pattern.compile("\\{[^{}\"\\\\]+\\}");
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

  private ArrayLiterals() {}

  /** Whether a cast reads names of objects from a text: {@code '{int4,text}'::regtype[]}. */
  public static boolean holdsNames(SqlCall cast) {
    return cast.operand(0) instanceof SqlCharStringLiteral
        && cast.operand(1) instanceof SqlDataTypeSpec type
        && type.getTypeNameSpec() instanceof SqlCollectionTypeNameSpec array
        && array.getElementTypeName() instanceof SqlUserDefinedTypeNameSpec element
        && element.getTypeName().names.getLast().startsWith("reg");
  }

  /** Such a cast as an array of the names, each with a cast of its own. */
  public static SqlNode named(SqlCall cast, Function<SqlCall, SqlNode> rewriter) {
    SqlDataTypeSpec type = cast.operand(1);
    SqlParserPos position = cast.getParserPosition();
    SqlNode names = read(cast.operand(0));
    if (names == cast.operand(0)) {
      throw StatementErrors.at(
          cast, SqlState.INVALID_TEXT_REPRESENTATION, "this is no array of names; write '{a,b}'");
    }
    SqlTypeNameSpec element =
        ((SqlCollectionTypeNameSpec) type.getTypeNameSpec()).getElementTypeName();
    List<SqlNode> elements = new ArrayList<>();
    for (SqlNode name : ((SqlCall) names).getOperandList()) {
      elements.add(
          rewriter.apply(
              (SqlCall)
                  SqlStdOperatorTable.CAST.createCall(
                      position, name, new SqlDataTypeSpec(element, position))));
    }
    return SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(position, elements);
  }

  /** The array that a literal holds if its elements need no quotes; anything else as it is. */
  static SqlNode read(SqlNode value) {
    if (!(value instanceof SqlCharStringLiteral literal)) {
      return value;
    }
    String text = literal.getValueAs(String.class).strip();
    if (!PLAIN.matcher(text).matches()) {
      return value;
    }
    SqlParserPos position = value.getParserPosition();
    List<String> elements =
        List.of(text.substring(1, text.length() - 1).split(",", -1)).stream()
            .map(String::strip)
            .toList();
    boolean numbers =
        elements.stream()
            .allMatch(each -> NUMBER.matcher(each).matches() || each.equalsIgnoreCase("null"));
    List<SqlNode> values = new ArrayList<>();
    for (String element : elements) {
      values.add(
          element.equalsIgnoreCase("null")
              ? SqlLiteral.createNull(position)
              : numbers
                  ? SqlLiteral.createExactNumeric(element, position)
                  : SqlLiteral.createCharString(element, position));
    }
    return SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(position, values);
  }
}

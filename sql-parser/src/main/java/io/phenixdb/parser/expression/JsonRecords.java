package io.phenixdb.parser.expression;

import io.phenixdb.parser.expression.RecordColumns.Column;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.parser.type.JsonTypeNameSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code json_to_record(x) AS t (a INT, b TEXT)} and {@code json_to_recordset} as a lateral query:
 * each column is the member of its name, converted to its type.
 */
final class JsonRecords {
  private static final String ROW = "record";
  private static final Set<String> FUNCTIONS =
      Set.of("json_to_record", "jsonb_to_record", "json_to_recordset", "jsonb_to_recordset");

  private JsonRecords() {}

  /** Returns whether a call is one of a function that makes records of JSON. */
  static boolean isCall(SqlCall call) {
    return call.operandCount() == 1
        ? FUNCTIONS.contains(name(call))
        : call.operandCount() == 2
            && FUNCTIONS.contains(name(call).replace("_populate_", "_to_"))
            && isNullRecord(call.operand(0));
  }

  /** {@code json_populate_record(NULL::record, x)} means {@code json_to_record(x)}. */
  private static boolean isNullRecord(SqlNode base) {
    return base.getKind() == SqlKind.CAST
        && SqlUtil.isNullLiteral(base, true)
        && ((SqlCall) base).operand(1) instanceof SqlDataTypeSpec type
        && type.getTypeName().names.equals(List.of(ROW));
  }

  private static String name(SqlCall call) {
    return call.getOperator().getName().toLowerCase(Locale.ROOT);
  }

  /** Returns the rows of such a call. */
  static SqlNode rows(
      SqlCall call, SqlIdentifier alias, List<Column> columns, SqlParserPos position) {
    SqlNode document = call.getOperandList().getLast();
    SqlNode objects =
        name(call).endsWith("set")
            ? FunctionOperator.call("json_elements", position, List.of(document))
            : SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(position, json(document));
    SqlNode from =
        SqlStdOperatorTable.AS.createCall(
            position,
            SqlStdOperatorTable.UNNEST.createCall(position, objects),
            new SqlIdentifier(ROW, position),
            new SqlIdentifier(ROW, position));
    List<SqlNode> items = new ArrayList<>();
    for (Column column : columns) {
      items.add(
          SqlStdOperatorTable.AS.createCall(position, member(column, position), column.name()));
    }
    SqlSelect select = Selects.of(position, new SqlNodeList(items, position), from, null);
    return SqlStdOperatorTable.AS.createCall(
        position, SqlStdOperatorTable.LATERAL.createCall(position, select), alias);
  }

  private static SqlNode json(SqlNode value) {
    SqlParserPos position = value.getParserPosition();
    return SqlStdOperatorTable.CAST.createCall(
        position, value, new SqlDataTypeSpec(new JsonTypeNameSpec(position), position));
  }

  private static SqlNode member(Column column, SqlParserPos position) {
    List<SqlNode> operands =
        List.of(
            new SqlIdentifier(List.of(ROW, ROW), position),
            org.apache.calcite.sql.SqlLiteral.createCharString(
                column.name().getSimple(), position));
    if (mayHaveRows(column.type().getTypeNameSpec())) {
      return FunctionOperator.call(
          "json_member",
          position,
          List.of(
              SqlStdOperatorTable.CAST.createCall(
                  position,
                  FunctionOperator.call("json_field", position, operands),
                  column.type())));
    }
    return column.type().getTypeNameSpec() instanceof JsonTypeNameSpec
        ? FunctionOperator.call("json_field", position, operands)
        : SqlStdOperatorTable.CAST.createCall(
            position, FunctionOperator.call("json_field_text", position, operands), column.type());
  }

  static boolean mayHaveRows(SqlTypeNameSpec type) {
    return type instanceof SqlCollectionTypeNameSpec array
        ? mayHaveRows(array.getElementTypeName())
        : type.getClass() == SqlUserDefinedTypeNameSpec.class;
  }
}

package io.phenixdb.parser.expression;

import io.phenixdb.parser.error.ParseError;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * A function in FROM with a column definition list: {@code f(...) AS t (a INT, b TEXT)}. The
 * operands are the function, the alias, the names and the types. Alias and names are string
 * literals, so that nothing takes them for references.
 */
public final class RecordColumns extends SqlSpecialOperator {

  /** The only instance needed. */
  public static final RecordColumns INSTANCE = new RecordColumns();

  /** One entry of the list. */
  public record Column(SqlIdentifier name, SqlDataTypeSpec type) {}

  private RecordColumns() {
    super("AS", SqlKind.OTHER, MDX_PRECEDENCE);
  }

  /**
   * Returns the item of FROM.
   *
   * @param alias null for the name of the function
   */
  public static SqlNode of(
      SqlNode table, @Nullable SqlIdentifier alias, List<Column> columns, SqlParserPos position) {
    if (table.getKind() != SqlKind.COLLECTION_TABLE
        || !(((SqlCall) table).operand(0) instanceof SqlCall function)) {
      throw ParseError.syntax(
          position,
          "only a function that returns records takes columns with types",
          "write the names of the columns alone");
    }
    SqlIdentifier name =
        alias != null ? alias : new SqlIdentifier(function.getOperator().getName(), position);
    if (JsonRecords.isCall(function)) {
      return JsonRecords.rows(function, name, columns, position);
    }
    return INSTANCE.createCall(
        position,
        table,
        literal(name),
        SqlNodeList.of(position, columns.stream().map(column -> literal(column.name())).toList()),
        SqlNodeList.of(position, columns.stream().<SqlNode>map(Column::type).toList()));
  }

  private static SqlNode literal(SqlIdentifier name) {
    return SqlLiteral.createCharString(name.getSimple(), name.getParserPosition());
  }

  private static SqlIdentifier identifier(SqlNode literal) {
    return new SqlIdentifier(
        ((SqlLiteral) literal).getValueAs(String.class), literal.getParserPosition());
  }

  /** Returns the alias of a call of this operator. */
  public static SqlIdentifier alias(SqlCall call) {
    return identifier(call.operand(1));
  }

  /** Returns the columns of a call of this operator. */
  public static List<Column> columns(SqlCall call) {
    SqlNodeList names = call.operand(2);
    SqlNodeList types = call.operand(3);
    return IntStream.range(0, names.size())
        .mapToObj(i -> new Column(identifier(names.get(i)), (SqlDataTypeSpec) types.get(i)))
        .toList();
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    call.operand(0).unparse(writer, 0, 0);
    writer.keyword("AS");
    alias(call).unparse(writer, 0, 0);
    SqlWriter.Frame frame = writer.startList("(", ")");
    for (Column column : columns(call)) {
      writer.sep(",");
      column.name().unparse(writer, 0, 0);
      column.type().unparse(writer, 0, 0);
    }
    writer.endList(frame);
  }
}

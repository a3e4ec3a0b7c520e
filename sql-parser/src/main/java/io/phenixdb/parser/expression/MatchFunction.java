package io.phenixdb.parser.expression;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;

/**
 * {@code MATCH (column, ...) AGAINST (query IN BOOLEAN MODE)}: how well the texts of a row fit a
 * query, 0 when they do not. Operands: the query, whether it is {@code WITH TYPOS}, its synonyms or
 * an empty text, then the columns. As a condition it says whether they fit.
 */
public final class MatchFunction extends SqlFunction {
  /** Any of the query's words. */
  public static final MatchFunction NATURAL = new MatchFunction("MATCH_NATURAL", "");

  /** With {@code + - * "phrase" ( )}. */
  public static final MatchFunction BOOLEAN = new MatchFunction("MATCH_BOOLEAN", "IN BOOLEAN MODE");

  /** Operands before the columns. */
  private static final int COLUMNS = 3;

  private final String mode;

  private MatchFunction(String name, String mode) {
    super(
        name,
        SqlKind.OTHER_FUNCTION,
        ReturnTypes.DOUBLE,
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.USER_DEFINED_FUNCTION);
    this.mode = mode;
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    SqlWriter.Frame columns = writer.startFunCall("MATCH");
    for (int i = COLUMNS; i < call.operandCount(); i++) {
      writer.sep(",");
      call.operand(i).unparse(writer, 0, 0);
    }
    writer.endFunCall(columns);
    SqlWriter.Frame query = writer.startFunCall("AGAINST");
    call.operand(0).unparse(writer, 0, 0);
    if (!mode.isEmpty()) {
      writer.keyword(mode);
    }
    if (((SqlLiteral) call.operand(1)).booleanValue()) {
      writer.keyword("WITH TYPOS");
    }
    if (!(call.operand(2) instanceof SqlLiteral synonyms && "".equals(synonyms.toValue()))) {
      writer.keyword("WITH SYNONYMS");
      call.operand(2).unparse(writer, 0, 0);
    }
    writer.endFunCall(query);
  }
}

package io.phenixdb.parser;

import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.expression.MergedAlias;
import io.phenixdb.parser.expression.RowsFrom;
import io.phenixdb.parser.expression.TiedFetch;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.parser.tree.Texts;
import io.phenixdb.parser.vector.AccurateFetch;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDialect;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlHint;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * How canonical text is written: our quoting, string literals without prefixes, FETCH with its
 * accuracy.
 */
public final class PhenixDialect extends SqlDialect {

  /** The only instance needed. */
  public static final PhenixDialect INSTANCE = new PhenixDialect();

  private PhenixDialect() {
    super(
        EMPTY_CONTEXT
            .withDatabaseProductName("PhenixDB")
            .withIdentifierQuoteString("\"")
            .withLiteralQuoteString("'")
            .withLiteralEscapedQuoteString("''"));
  }

  @Override
  public String quoteIdentifier(String name) {
    return Identifiers.text(name);
  }

  @Override
  public StringBuilder quoteIdentifier(StringBuilder text, String name) {
    return text.append(Identifiers.text(name));
  }

  @Override
  public void quoteStringLiteral(StringBuilder text, @Nullable String charset, String value) {
    text.append('\'').append(value.replace("'", "''")).append('\'');
  }

  @Override
  public void unparseOffsetFetch(
      SqlWriter writer, @Nullable SqlNode offset, @Nullable SqlNode fetch) {
    if (isParameterBefore(fetch, offset)) {
      // Parameters are numbered as they stand in the text, so their order must not change.
      Texts.clause(writer, "LIMIT", fetch);
      Texts.clause(writer, "OFFSET", offset);
      return;
    }
    if (offset != null) {
      Texts.rowCount(writer, "OFFSET", offset);
      writer.keyword("ROWS");
    }
    if (fetch instanceof AccurateFetch || fetch instanceof TiedFetch) {
      Texts.write(writer, fetch);
    } else if (fetch != null) {
      Texts.rowCount(writer, "FETCH FIRST", fetch);
      writer.keyword("ROWS ONLY");
    }
  }

  private static boolean isParameterBefore(@Nullable SqlNode first, @Nullable SqlNode second) {
    return first instanceof SqlDynamicParam a
        && second instanceof SqlDynamicParam b
        && a.getIndex() < b.getIndex();
  }

  @Override
  public void unparseCall(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    if (writer instanceof OperandWriter own) {
      own.write(call, () -> write(writer, call, leftPrecedence, rightPrecedence));
    } else {
      write(writer, call, leftPrecedence, rightPrecedence);
    }
  }

  private void write(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    if (!RowLock.of(call).isEmpty()) {
      SqlCall query = (SqlCall) RowLock.without(call);
      if (writer instanceof OperandWriter own) {
        own.continueWith(query);
      }
      super.unparseCall(writer, query, leftPrecedence, rightPrecedence);
      RowLock.of(call).forEach(lock -> Texts.write(writer, lock));
    } else if (call.getKind() == SqlKind.LATERAL && call.operand(0) instanceof GraphTable) {
      Texts.clause(writer, "LATERAL", call.operand(0));
    } else if (call.getOperator() == SqlStdOperatorTable.UNNEST_WITH_ORDINALITY
        && isFunction(call.operand(0))) {
      Texts.write(writer, call.operand(0));
      writer.keyword("WITH ORDINALITY");
    } else if (call.getOperator() instanceof SqlUnresolvedFunction function
        && call.operandCount() > 1
        && call.getOperandList().getLast() instanceof SqlNodeList order) {
      writeOrderedCall(writer, function, call, order);
    } else if (call.getOperator() == SqlStdOperatorTable.AS
        && MergedAlias.join(call.operand(0)) instanceof SqlJoin) {
      writeAliasedJoin(writer, call);
    } else if (call.getKind() == SqlKind.DOT) {
      writeField(writer, call);
    } else {
      super.unparseCall(writer, call, leftPrecedence, rightPrecedence);
    }
  }

  @Override
  public void unparseTableScanHints(
      SqlWriter writer, SqlNodeList hints, int leftPrecedence, int rightPrecedence) {
    for (SqlNode node : hints) {
      SqlHint hint = (SqlHint) node;
      if (hint.getName().equals(TieredTable.HINT)) {
        writer.keyword("FOR TIER");
        writer.print("(" + String.join(", ", hint.getOptionList()) + ")");
        writer.setNeedWhitespace(true);
      } else {
        writer.keyword("/*+");
        hint.unparse(writer, 0, 0);
        writer.keyword("*/");
      }
    }
  }

  /** Whether the operand of UNNEST is an item of FROM, which is numbered, and not an array. */
  private static boolean isFunction(SqlNode operand) {
    return operand.getKind() == SqlKind.COLLECTION_TABLE
        || operand.getKind() == SqlKind.LATERAL
        || (operand instanceof SqlCall call && call.getOperator() == RowsFrom.INSTANCE);
  }

  /** Calcite knows ORDER BY only in the calls of its own aggregates. */
  private static void writeOrderedCall(
      SqlWriter writer, SqlFunction function, SqlCall call, SqlNodeList order) {
    Texts.write(writer, function.getNameAsId());
    writer.setNeedWhitespace(false);
    SqlWriter.Frame frame = writer.startList(SqlWriter.FrameTypeEnum.FUN_CALL, "(", ")");
    if (call.getFunctionQuantifier() instanceof SqlLiteral quantifier) {
      Texts.write(writer, quantifier);
    }
    Texts.commaList(writer, call.getOperandList().subList(0, call.operandCount() - 1));
    writer.keyword("ORDER BY");
    Texts.commaList(writer, order);
    writer.endList(frame);
  }

  private static void writeAliasedJoin(SqlWriter writer, SqlCall as) {
    SqlWriter.Frame join = writer.startList("(", ")");
    Texts.write(writer, as.operand(0));
    writer.endList(join);
    Texts.clause(writer, "AS", as.operand(1));
    if (as.operandCount() > 2) {
      SqlWriter.Frame columns = writer.startList("(", ")");
      Texts.commaList(
          writer,
          SqlNodeList.of(
              as.getParserPosition(), as.getOperandList().subList(2, as.operandCount())));
      writer.endList(columns);
    }
  }

  /** Without parentheses, the name of the row could be that of a table. */
  private static void writeField(SqlWriter writer, SqlCall dot) {
    String row = CanonicalText.of(dot.operand(0));
    boolean continues = dot.operand(0).isA(Set.of(SqlKind.DOT, SqlKind.ITEM));
    writer.literal((continues ? row : "(" + row + ")") + "." + CanonicalText.of(dot.operand(1)));
  }
}

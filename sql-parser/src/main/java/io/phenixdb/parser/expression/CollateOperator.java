package io.phenixdb.parser.expression;

import io.phenixdb.parser.tree.Identifiers;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.type.InferTypes;
import org.jspecify.annotations.Nullable;

/**
 * {@code text COLLATE name}. The second operand is a string with the name as SQL writes it, so that
 * nothing takes it for a column.
 */
public final class CollateOperator extends SqlBinaryOperator {
  /** The only instance needed. */
  public static final CollateOperator INSTANCE = new CollateOperator();

  /** Tighter than AT TIME ZONE, looser than a cast. */
  private static final int PRECEDENCE = 74;

  private CollateOperator() {
    super("COLLATE", SqlKind.OTHER, PRECEDENCE, true, null, InferTypes.FIRST_KNOWN, null);
  }

  /** Returns the second operand for a name. */
  public static SqlNode operand(SqlIdentifier name) {
    return SqlLiteral.createCharString(
        name.names.stream().map(Identifiers::text).collect(Collectors.joining(".")),
        name.getParserPosition());
  }

  /** Returns an expression with a collation. */
  public static SqlNode of(SqlNode value, SqlIdentifier name) {
    return INSTANCE.createCall(value.getParserPosition(), value, operand(name));
  }

  /** Returns the name of the collation if an expression is a COLLATE, else null. */
  public static @Nullable SqlIdentifier nameOf(SqlNode node) {
    return node instanceof SqlCall call && call.getOperator() instanceof CollateOperator
        ? new SqlIdentifier(Identifiers.parts(text(call)), call.operand(1).getParserPosition())
        : null;
  }

  /** Returns the name of a call's collation as SQL writes it. */
  public static String text(SqlCall call) {
    return call.<SqlLiteral>operand(1).getValueAs(String.class);
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    call.operand(0).unparse(writer, leftPrecedence, getLeftPrec());
    writer.keyword(getName());
    writer.literal(text(call));
  }
}

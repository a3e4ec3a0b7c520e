package io.phenixdb.planner.syntax;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;

/**
 * In a syntax tree that the planner builds: an expression in which an unqualified name means a
 * column of one item of FROM only if no other item has it. Immutable.
 */
public final class Preferring extends SqlSpecialOperator {

  private final String alias;

  private Preferring(String alias) {
    super("PREFERRING", SqlKind.OTHER);
    this.alias = alias;
  }

  /** The node that prefers the columns of all items but the one with an alias. */
  public static SqlNode othersTo(String alias, SqlNode value) {
    return new Preferring(alias).createCall(value.getParserPosition(), value);
  }

  /** The alias of the item whose columns come last. */
  public String alias() {
    return alias;
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    call.operand(0).unparse(writer, leftPrecedence, rightPrecedence);
  }
}

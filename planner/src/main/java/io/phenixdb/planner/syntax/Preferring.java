package io.phenixdb.planner.syntax;

import java.util.function.Predicate;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;

/**
 * In a syntax tree that the planner builds: an expression that sees only some items of FROM.
 * Immutable.
 */
public final class Preferring extends SqlSpecialOperator {

  private final Predicate<String> preferred;

  private Preferring(Predicate<String> preferred) {
    super("PREFERRING", SqlKind.OTHER);
    this.preferred = preferred;
  }

  /** The node that prefers the columns of all items but the one with an alias. */
  public static SqlNode othersTo(String alias, SqlNode value) {
    return new Preferring(other -> !other.equals(alias))
        .createCall(value.getParserPosition(), value);
  }

  /** The node that prefers the columns of the item with an alias. */
  public static SqlNode item(String alias, SqlNode value) {
    return new Preferring(alias::equals).createCall(value.getParserPosition(), value);
  }

  /** Tells the aliases of the items whose columns come first. */
  public Predicate<String> preferred() {
    return preferred;
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    call.operand(0).unparse(writer, leftPrecedence, rightPrecedence);
  }
}

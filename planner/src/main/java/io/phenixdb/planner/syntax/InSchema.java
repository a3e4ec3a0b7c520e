package io.phenixdb.planner.syntax;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;

/**
 * In a syntax tree that the planner builds: an item of FROM that stands for a table, so that the
 * table's schema may qualify its alias. Immutable.
 */
public final class InSchema extends SqlSpecialOperator {
  private final String schema;

  private InSchema(String schema) {
    super("IN SCHEMA", SqlKind.OTHER);
    this.schema = schema;
  }

  /** Wraps an item that has an alias. */
  public static SqlNode of(SqlNode item, String schema) {
    return new InSchema(schema).createCall(item.getParserPosition(), item);
  }

  /** The schema that may qualify the alias. */
  public String schema() {
    return schema;
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    call.operand(0).unparse(writer, leftPrecedence, rightPrecedence);
  }
}

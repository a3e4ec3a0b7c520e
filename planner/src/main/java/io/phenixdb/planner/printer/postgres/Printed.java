package io.phenixdb.planner.printer.postgres;

import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** An expression that has its text already. */
final class Printed extends SqlIdentifier {
  Printed(String text) {
    super(text, SqlParserPos.ZERO);
  }

  @Override
  public void unparse(SqlWriter writer, int leftPrecedence, int rightPrecedence) {
    writer.literal(getSimple());
  }
}

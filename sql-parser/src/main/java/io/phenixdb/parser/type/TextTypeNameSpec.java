package io.phenixdb.parser.type;

import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * TEXT and its aliases. It is VARCHAR without a length, but PostgreSQL's catalog tells them apart.
 */
public final class TextTypeNameSpec extends SqlBasicTypeNameSpec {
  public TextTypeNameSpec(SqlParserPos position) {
    super(SqlTypeName.VARCHAR, position);
  }

  /** A stored text keeps the name, which decides how the value is compared with a CHAR. */
  @Override
  public void unparse(SqlWriter writer, int leftPrecedence, int rightPrecedence) {
    writer.keyword("TEXT");
  }
}

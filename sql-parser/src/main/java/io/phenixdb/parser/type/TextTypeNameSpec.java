package io.phenixdb.parser.type;

import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * TEXT and its aliases. It is VARCHAR without a length, but PostgreSQL's catalog tells them apart.
 */
public final class TextTypeNameSpec extends SqlBasicTypeNameSpec {
  TextTypeNameSpec(SqlParserPos position) {
    super(SqlTypeName.VARCHAR, position);
  }
}

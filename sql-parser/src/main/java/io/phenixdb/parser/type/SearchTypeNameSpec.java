package io.phenixdb.parser.type;

import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * The type name {@code TSVECTOR} or {@code TSQUERY}: text that a cast marks as a list of lexemes or
 * as a search query.
 */
public final class SearchTypeNameSpec extends SqlBasicTypeNameSpec {
  private final boolean query;

  SearchTypeNameSpec(SqlParserPos position, boolean query) {
    super(SqlTypeName.VARCHAR, position);
    this.query = query;
  }

  /** Whether it is {@code TSQUERY}. */
  public boolean isQuery() {
    return query;
  }

  @Override
  public void unparse(SqlWriter writer, int leftPrecedence, int rightPrecedence) {
    writer.keyword(query ? "TSQUERY" : "TSVECTOR");
  }
}

package io.phenixdb.parser.expression;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code FETCH FIRST n ROWS WITH TIES}. It takes the place of the row count in the {@code fetch} of
 * a {@code SqlOrderBy}.
 */
public final class TiedFetch extends SyntaxNode {

  /** The number of rows without their ties. */
  public final SqlNode count;

  /** Creates a fetch. */
  public TiedFetch(SqlParserPos position, SqlNode count) {
    super(position, "FETCH");
    this.count = count;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.rowCount(writer, "FETCH FIRST", count);
    writer.keyword("ROWS WITH TIES");
  }
}

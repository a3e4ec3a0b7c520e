package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ANALYZE COMPRESSION table}: how the table's columns are encoded. */
public final class AnalyzeCompression extends Statement {

  /** The table. */
  public final SqlIdentifier table;

  /** Creates the node. */
  public AnalyzeCompression(SqlParserPos position, SqlIdentifier table) {
    super(position, "ANALYZE COMPRESSION");
    this.table = table;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), table);
  }
}

package io.phenixdb.parser.time;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code INSERT HISTORY INTO table query}. */
public final class InsertHistory extends Statement {
  /** The name of the table. */
  public final SqlIdentifier table;

  /** The query for the versions. */
  public final SqlNode query;

  /** Creates the node. */
  public InsertHistory(SqlParserPos position, SqlIdentifier table, SqlNode query) {
    super(position, "INSERT HISTORY");
    this.table = table;
    this.query = query;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("INSERT HISTORY INTO");
    Texts.write(writer, table);
    Texts.write(writer, query);
  }
}

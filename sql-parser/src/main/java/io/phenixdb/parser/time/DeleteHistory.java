package io.phenixdb.parser.time;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code DELETE HISTORY FROM table [BEFORE SYSTEM_TIME moment] [WHERE condition]}. */
public final class DeleteHistory extends Statement {

  /** The name of the table. */
  public final SqlIdentifier table;

  /** The time by which the versions must have ended, or null. */
  public final @Nullable SqlNode before;

  /** The condition on the versions, or null. */
  public final @Nullable SqlNode where;

  /** Creates the node. */
  public DeleteHistory(
      SqlParserPos position,
      SqlIdentifier table,
      @Nullable SqlNode before,
      @Nullable SqlNode where) {
    super(position, "DELETE HISTORY");
    this.table = table;
    this.before = before;
    this.where = where;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("DELETE HISTORY FROM");
    Texts.write(writer, table);
    Texts.clause(writer, "BEFORE SYSTEM_TIME", before);
    Texts.clause(writer, "WHERE", where);
  }
}

package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code DESCRIBE [TABLE] name [column]}. */
public final class DescribeTable extends Statement {

  /** The table or view. */
  public final SqlIdentifier table;

  /** The simple name of one column, or null for all. */
  public final @Nullable SqlIdentifier column;

  /** Creates the node. */
  public DescribeTable(SqlParserPos position, SqlIdentifier table, @Nullable SqlIdentifier column) {
    super(position, "DESCRIBE");
    this.table = table;
    this.column = column;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), table);
    Texts.clause(writer, "", column);
  }
}

package io.phenixdb.parser.tier;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code CLUSTER table [USING index | BY (column)]}. */
public final class ClusterTable extends Statement {

  /** The table. */
  public final SqlIdentifier table;

  /** The index after USING, or null. */
  public final @Nullable SqlIdentifier index;

  /** The column after BY, or null. */
  public final @Nullable SqlIdentifier column;

  /** Creates the node. */
  public ClusterTable(
      SqlParserPos position,
      SqlIdentifier table,
      @Nullable SqlIdentifier index,
      @Nullable SqlIdentifier column) {
    super(position, "CLUSTER");
    this.table = table;
    this.index = index;
    this.column = column;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), table);
    Texts.clause(writer, "USING", index);
    if (column != null) {
      writer.keyword("BY");
      Texts.parenthesized(writer, List.of(column));
    }
  }
}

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

  private final SqlIdentifier table;
  private final @Nullable SqlIdentifier index;
  private final @Nullable SqlIdentifier column;

  /** Creates the node. */
  public ClusterTable(
      SqlParserPos position,
      SqlIdentifier table,
      @Nullable SqlIdentifier index,
      @Nullable SqlIdentifier column) {
    super(position);
    this.table = table;
    this.index = index;
    this.column = column;
  }

  /** Returns the table. */
  public SqlIdentifier table() {
    return table;
  }

  /** Returns the index after USING, or null. */
  public @Nullable SqlIdentifier index() {
    return index;
  }

  /** Returns the column after BY, or null. */
  public @Nullable SqlIdentifier column() {
    return column;
  }

  @Override
  public String title() {
    return "CLUSTER";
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

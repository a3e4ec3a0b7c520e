package io.phenixdb.parser.time;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code DELETE HISTORY FROM table [BEFORE SYSTEM_TIME moment]}. */
public final class DeleteHistory extends Statement {

  private final SqlIdentifier table;
  private final @Nullable SqlNode before;

  /**
   * Creates the node.
   *
   * @param before the moment until which versions have ended that go; null for all
   */
  public DeleteHistory(SqlParserPos position, SqlIdentifier table, @Nullable SqlNode before) {
    super(position);
    this.table = table;
    this.before = before;
  }

  /** Returns the name of the table. */
  public SqlIdentifier table() {
    return table;
  }

  /** Returns the moment until which versions have ended that go; null for all. */
  public @Nullable SqlNode before() {
    return before;
  }

  @Override
  public String title() {
    return "DELETE HISTORY";
  }

  @Override
  protected SqlKind operatorKind() {
    return SqlKind.OTHER_DDL;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("DELETE HISTORY FROM");
    Texts.write(writer, table);
    Texts.clause(writer, "BEFORE SYSTEM_TIME", before);
  }
}

package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER [COLUMN] name {SET | DROP} NOT NULL}. */
public final class SetColumnNotNull extends SyntaxNode {

  private final SqlIdentifier column;
  private final boolean notNull;

  /** Creates the node. */
  public SetColumnNotNull(SqlParserPos position, SqlIdentifier column, boolean notNull) {
    super(position);
    this.column = column;
    this.notNull = notNull;
  }

  /** Returns the simple name. */
  public SqlIdentifier column() {
    return column;
  }

  /** Returns whether nulls are refused from now on. */
  public boolean notNull() {
    return notNull;
  }

  @Override
  public String title() {
    return "ALTER COLUMN";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, column);
    writer.keyword(notNull ? "SET NOT NULL" : "DROP NOT NULL");
  }
}

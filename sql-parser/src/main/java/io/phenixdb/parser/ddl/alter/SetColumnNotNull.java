package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER [COLUMN] name {SET | DROP} NOT NULL}. */
public final class SetColumnNotNull extends SyntaxNode {

  /** The simple name. */
  public final SqlIdentifier column;

  /** Whether nulls are refused from now on. */
  public final boolean notNull;

  /** Creates the node. */
  public SetColumnNotNull(SqlParserPos position, SqlIdentifier column, boolean notNull) {
    super(position, "ALTER COLUMN");
    this.column = column;
    this.notNull = notNull;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, column);
    writer.keyword(notNull ? "SET NOT NULL" : "DROP NOT NULL");
  }
}

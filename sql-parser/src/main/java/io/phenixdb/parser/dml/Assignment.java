package io.phenixdb.parser.dml;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code column = value} of SET. */
public final class Assignment extends SyntaxNode {

  /** The column. */
  public final SqlIdentifier column;

  /** An expression, or DEFAULT. */
  public final SqlNode value;

  /** Creates the node. */
  public Assignment(SqlParserPos position, SqlIdentifier column, SqlNode value) {
    super(position, "ASSIGNMENT");
    this.column = column;
    this.value = value;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.write(writer, column);
    Texts.clause(writer, "=", value);
  }
}

package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code RENAME CONSTRAINT name TO name}. */
public final class RenameConstraint extends SyntaxNode {

  /** The simple name. */
  public final SqlIdentifier constraint;

  /** The new simple name. */
  public final SqlIdentifier newName;

  /** Creates the node. */
  public RenameConstraint(SqlParserPos position, SqlIdentifier constraint, SqlIdentifier newName) {
    super(position, "RENAME CONSTRAINT");
    this.constraint = constraint;
    this.newName = newName;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, constraint);
    Texts.clause(writer, "TO", newName);
  }
}

package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DROP CONSTRAINT [IF EXISTS] name [CASCADE]}. */
public final class DropConstraint extends SyntaxNode {

  /** The simple name. */
  public final SqlIdentifier constraint;

  /** Whether an absent constraint is no error. */
  public final boolean ifExists;

  /** Whether what depends on it goes too. */
  public final boolean cascade;

  /** Creates the node. */
  public DropConstraint(
      SqlParserPos position, SqlIdentifier constraint, boolean ifExists, boolean cascade) {
    super(position, "DROP CONSTRAINT");
    this.constraint = constraint;
    this.ifExists = ifExists;
    this.cascade = cascade;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, constraint);
    Texts.wordsIf(cascade, writer, "CASCADE");
  }
}

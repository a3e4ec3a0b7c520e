package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DROP CONSTRAINT [IF EXISTS] name [CASCADE]}. */
public final class DropConstraint extends SyntaxNode {

  private final SqlIdentifier constraint;
  private final boolean ifExists;
  private final boolean cascade;

  /** Creates the node. */
  public DropConstraint(
      SqlParserPos position, SqlIdentifier constraint, boolean ifExists, boolean cascade) {
    super(position);
    this.constraint = constraint;
    this.ifExists = ifExists;
    this.cascade = cascade;
  }

  /** Returns the simple name. */
  public SqlIdentifier constraint() {
    return constraint;
  }

  /** Returns whether an absent constraint is no error. */
  public boolean ifExists() {
    return ifExists;
  }

  /** Returns whether what depends on it goes too. */
  public boolean cascade() {
    return cascade;
  }

  @Override
  public String title() {
    return "DROP CONSTRAINT";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, constraint);
    Texts.wordsIf(cascade, writer, "CASCADE");
  }
}

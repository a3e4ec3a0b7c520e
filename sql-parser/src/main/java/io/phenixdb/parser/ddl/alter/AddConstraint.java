package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ADD [CONSTRAINT name] constraint}. */
public final class AddConstraint extends SyntaxNode {

  /** The constraint, with its name where it has one. */
  public final TableConstraint constraint;

  /** Creates the node. */
  public AddConstraint(SqlParserPos position, TableConstraint constraint) {
    super(position, "ADD CONSTRAINT");
    this.constraint = constraint;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("ADD");
    Texts.write(writer, constraint);
  }
}

package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ADD [CONSTRAINT name] constraint}. */
public final class AddConstraint extends SyntaxNode {

  private final TableConstraint constraint;

  /** Creates the node. */
  public AddConstraint(SqlParserPos position, TableConstraint constraint) {
    super(position);
    this.constraint = constraint;
  }

  /** Returns the constraint, with its name where it has one. */
  public TableConstraint constraint() {
    return constraint;
  }

  @Override
  public String title() {
    return "ADD CONSTRAINT";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("ADD");
    Texts.write(writer, constraint);
  }
}

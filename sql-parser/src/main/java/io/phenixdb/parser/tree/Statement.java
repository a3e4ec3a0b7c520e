package io.phenixdb.parser.tree;

import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** A whole statement that is no query: what a planner or session dispatches on by its class. */
public abstract class Statement extends SyntaxNode {

  /** Creates a statement at a position of the text. */
  protected Statement(SqlParserPos position, String title) {
    super(position, title);
  }

  /** Writes the title; a statement with clauses overrides this. */
  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
  }

  @Override
  protected SqlKind operatorKind() {
    return SqlKind.OTHER_DDL;
  }
}

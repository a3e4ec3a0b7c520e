package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.ddl.TieringClause;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code SET TIERING ON (column) (steps)} or {@code SET TIERING NONE}. */
public final class SetTiering extends SyntaxNode {
  /** The new clause of the table, or null for none. */
  public final @Nullable TieringClause clause;

  /** Creates the node; the clause of NONE is null. */
  public SetTiering(SqlParserPos position, @Nullable TieringClause clause) {
    super(position, "SET TIERING");
    this.clause = clause;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(clause == null ? "SET TIERING NONE" : "SET");
    Texts.clause(writer, "", clause);
  }
}

package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.ddl.VersioningClause;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code {ADD | SET | DROP} SYSTEM VERSIONING}. */
public final class AlterVersioning extends SyntaxNode {

  /** What happens to the history. */
  public enum Action {
    /** It begins. */
    ADD,
    /** It goes to other tiers, or is kept for another time. */
    SET,
    /** It ends, and what there is of it is gone. */
    DROP
  }

  /** What happens. */
  public final Action action;

  /** Where history goes from now on. */
  public final VersioningClause clause;

  /** Creates the node; the clause of DROP is empty. */
  public AlterVersioning(SqlParserPos position, Action action, VersioningClause clause) {
    super(position, action + " SYSTEM VERSIONING");
    this.action = action;
    this.clause = clause;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(action.name());
    Texts.write(writer, clause);
  }
}

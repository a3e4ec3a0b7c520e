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

  private final Action action;
  private final VersioningClause clause;

  /** Creates the node; the clause of DROP is empty. */
  public AlterVersioning(SqlParserPos position, Action action, VersioningClause clause) {
    super(position);
    this.action = action;
    this.clause = clause;
  }

  /** Returns what happens. */
  public Action action() {
    return action;
  }

  /** Returns where history goes from now on. */
  public VersioningClause clause() {
    return clause;
  }

  @Override
  public String title() {
    return action + " SYSTEM VERSIONING";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(action.name());
    Texts.write(writer, clause);
  }
}

package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ENABLE | DISABLE | FORCE | NO FORCE ROW LEVEL SECURITY}. */
public final class SetRowSecurity extends SyntaxNode {
  /** Whether it is about the owner, rather than about everybody else. */
  public final boolean force;

  /** Whether policies come into force. */
  public final boolean on;

  /**
   * Creates the node.
   *
   * @param force FORCE rather than ENABLE
   * @param on not DISABLE and not NO FORCE
   */
  public SetRowSecurity(SqlParserPos position, boolean force, boolean on) {
    super(
        position,
        (force ? (on ? "FORCE" : "NO FORCE") : (on ? "ENABLE" : "DISABLE"))
            + " ROW LEVEL SECURITY");
    this.force = force;
    this.on = on;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
  }
}

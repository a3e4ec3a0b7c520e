package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ENABLE | DISABLE | FORCE | NO FORCE ROW LEVEL SECURITY}. */
public final class SetRowSecurity extends SyntaxNode {
  private final boolean force;
  private final boolean on;

  /**
   * Creates the node.
   *
   * @param force FORCE rather than ENABLE
   * @param on not DISABLE and not NO FORCE
   */
  public SetRowSecurity(SqlParserPos position, boolean force, boolean on) {
    super(position);
    this.force = force;
    this.on = on;
  }

  /** Returns whether it is about the owner, rather than about everybody else. */
  public boolean force() {
    return force;
  }

  /** Returns whether policies come into force. */
  public boolean on() {
    return on;
  }

  @Override
  public String title() {
    String word = force ? (on ? "FORCE" : "NO FORCE") : (on ? "ENABLE" : "DISABLE");
    return word + " ROW LEVEL SECURITY";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
  }
}

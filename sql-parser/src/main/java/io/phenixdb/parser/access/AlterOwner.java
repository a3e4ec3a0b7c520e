package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER TABLE|VIEW|SEQUENCE|SCHEMA|PROPERTY GRAPH name OWNER TO role}. */
public final class AlterOwner extends Statement {
  /** What kind of object it is. */
  public final GrantTarget kind;

  private final String words;

  /** The object's name. */
  public final SqlIdentifier name;

  /** The new owner's simple name. */
  public final SqlIdentifier role;

  /**
   * Creates the node.
   *
   * @param words the kind as written, such as {@code PROPERTY GRAPH}
   */
  public AlterOwner(
      SqlParserPos position,
      GrantTarget kind,
      String words,
      SqlIdentifier name,
      SqlIdentifier role) {
    super(position, "ALTER " + words);
    this.kind = kind;
    this.words = words;
    this.name = name;
    this.role = role;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
    Texts.clause(writer, "OWNER TO", role);
  }
}

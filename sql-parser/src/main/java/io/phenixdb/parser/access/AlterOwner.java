package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER TABLE|VIEW|SEQUENCE|SCHEMA|PROPERTY GRAPH name OWNER TO role}. */
public final class AlterOwner extends Statement {
  private final GrantTarget kind;
  private final String words;
  private final SqlIdentifier name;
  private final SqlIdentifier role;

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
    super(position);
    this.kind = kind;
    this.words = words;
    this.name = name;
    this.role = role;
  }

  /** Returns what kind of object it is. */
  public GrantTarget kind() {
    return kind;
  }

  /** Returns the object's name. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns the new owner's simple name. */
  public SqlIdentifier role() {
    return role;
  }

  @Override
  public String title() {
    return "ALTER " + words;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
    Texts.clause(writer, "OWNER TO", role);
  }
}

package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER TYPE name {ADD | DROP | ALTER | RENAME} ATTRIBUTE ... [CASCADE], ...}. */
public final class AlterAttributes extends Statement {
  /** The name, perhaps with its schema. */
  public final SqlIdentifier name;

  /** The actions in their order. */
  public final SqlNodeList actions;

  /** Whether the tables of the type change too. */
  public final boolean cascade;

  /**
   * Creates the node.
   *
   * @param actions those of ALTER TABLE that do the same to columns
   */
  public AlterAttributes(
      SqlParserPos position, SqlIdentifier name, SqlNodeList actions, boolean cascade) {
    super(position, "ALTER TYPE");
    this.name = name;
    this.actions = actions;
    this.cascade = cascade;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
    SqlWriter.Frame frame = writer.startList("", "");
    for (SqlNode action : actions) {
      writer.sep(",");
      switch (action) {
        case AddColumn add -> Texts.clause(writer, "ADD ATTRIBUTE", add.column);
        case DropColumn drop ->
            Texts.clause(
                writer, drop.ifExists ? "DROP ATTRIBUTE IF EXISTS" : "DROP ATTRIBUTE", drop.column);
        case SetColumnType set -> {
          Texts.clause(writer, "ALTER ATTRIBUTE", set.column);
          Texts.clause(writer, "TYPE", set.type);
        }
        case RenameColumn rename -> {
          Texts.clause(writer, "RENAME ATTRIBUTE", rename.column);
          Texts.clause(writer, "TO", rename.newName);
        }
        default -> throw new IllegalStateException("no action on an attribute: " + action);
      }
      Texts.wordsIf(cascade, writer, "CASCADE");
    }
    writer.endList(frame);
  }
}

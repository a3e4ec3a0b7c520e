package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.ddl.SchemaObject;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER TABLE [IF EXISTS] name action, ...}: each action is a node of this package. */
public final class AlterTable extends Statement {

  /** The kind of relation that the statement names. */
  public final SchemaObject object;

  /** The table. */
  public final SqlIdentifier table;

  /** Whether an absent table is no error. */
  public final boolean ifExists;

  /** The actions in their order. */
  public final SqlNodeList actions;

  /** Creates the node. */
  public AlterTable(
      SqlParserPos position, SqlIdentifier table, boolean ifExists, SqlNodeList actions) {
    this(position, SchemaObject.TABLE, table, ifExists, actions);
  }

  /**
   * Creates the node for a view, an index or a sequence, which can be renamed and moved as a table
   * can.
   */
  public AlterTable(
      SqlParserPos position,
      SchemaObject object,
      SqlIdentifier table,
      boolean ifExists,
      SqlNodeList actions) {
    super(position, "ALTER " + object.words());
    this.object = object;
    this.table = table;
    this.ifExists = ifExists;
    this.actions = actions;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, table);
    Texts.commaList(writer, actions);
  }
}

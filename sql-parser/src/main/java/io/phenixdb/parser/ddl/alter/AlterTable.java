package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.ddl.SchemaObject;
import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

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
  protected SqlKind operatorKind() {
    return SqlKind.ALTER_TABLE;
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return Arrays.asList(table, actions);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new AlterTable(position, object, children.name(0), ifExists, children.list(1));
  }

  @Override
  protected List<Object> attributes() {
    return List.of(object, ifExists);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, table);
    Texts.commaList(writer, actions);
  }
}

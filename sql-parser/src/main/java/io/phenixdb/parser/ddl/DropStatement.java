package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DROP object [IF EXISTS] name, ... [CASCADE]}. */
public final class DropStatement extends Statement {

  /** The kind of object. */
  public final SchemaObject object;

  /** The names, each perhaps with its schema. */
  public final SqlNodeList names;

  /** Whether an absent object is no error. */
  public final boolean ifExists;

  /** Whether what depends on the object goes too. */
  public final boolean cascade;

  /** Creates the node. */
  public DropStatement(
      SqlParserPos position,
      SchemaObject object,
      SqlNodeList names,
      boolean ifExists,
      boolean cascade) {
    super(position, "DROP " + object.words());
    this.object = object;
    this.names = names;
    this.ifExists = ifExists;
    this.cascade = cascade;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.commaList(writer, names);
    Texts.wordsIf(cascade, writer, "CASCADE");
  }
}

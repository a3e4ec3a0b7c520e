package io.phenixdb.parser.statement;

import io.phenixdb.parser.ddl.SchemaObject;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code SHOW CREATE {TABLE | VIEW | INDEX | PROPERTY GRAPH} name}. */
public final class ShowCreate extends Statement {

  private final SchemaObject object;
  private final SqlIdentifier name;

  /** Creates the node. */
  public ShowCreate(SqlParserPos position, SchemaObject object, SqlIdentifier name) {
    super(position);
    this.object = object;
    this.name = name;
  }

  /** Returns the kind of object. */
  public SchemaObject object() {
    return object;
  }

  /** Returns its name. */
  public SqlIdentifier name() {
    return name;
  }

  @Override
  public String title() {
    return "SHOW CREATE";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    writer.keyword(object.words());
    Texts.write(writer, name);
  }
}

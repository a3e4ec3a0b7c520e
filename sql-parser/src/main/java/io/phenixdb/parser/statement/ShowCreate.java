package io.phenixdb.parser.statement;

import io.phenixdb.parser.ddl.SchemaObject;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code SHOW CREATE {TABLE | VIEW | INDEX | PROPERTY GRAPH} name}. */
public final class ShowCreate extends Statement {

  /** The kind of object. */
  public final SchemaObject object;

  /** Its name. */
  public final SqlIdentifier name;

  /** Creates the node. */
  public ShowCreate(SqlParserPos position, SchemaObject object, SqlIdentifier name) {
    super(position, "SHOW CREATE");
    this.object = object;
    this.name = name;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    writer.keyword(object.words());
    Texts.write(writer, name);
  }
}

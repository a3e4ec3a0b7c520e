package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code REINDEX {INDEX | TABLE | SCHEMA} name}. */
public final class Reindex extends Statement {
  /** The kind of object. */
  public final SchemaObject object;

  /** Its name. */
  public final SqlIdentifier name;

  /** Creates the node. */
  public Reindex(SqlParserPos position, SchemaObject object, SqlIdentifier name) {
    super(position, "REINDEX");
    this.object = object;
    this.name = name;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title() + " " + object.words(), name);
  }
}

package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code REINDEX {INDEX | TABLE | SCHEMA} name}. */
public final class Reindex extends Statement {
  private final SchemaObject object;
  private final SqlIdentifier name;

  /** Creates the node. */
  public Reindex(SqlParserPos position, SchemaObject object, SqlIdentifier name) {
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
    return "REINDEX";
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title() + " " + object.words(), name);
  }
}

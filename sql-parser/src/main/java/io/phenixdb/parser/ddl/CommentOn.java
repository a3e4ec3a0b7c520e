package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code COMMENT ON object name [ON table] IS {text | NULL}}. */
public final class CommentOn extends Statement {

  /** The kind of object. */
  public final SchemaObject object;

  /** The name; of a column it ends with the column. */
  public final SqlIdentifier name;

  /** The table of a constraint, a trigger or a policy; else null. */
  public final @Nullable SqlIdentifier table;

  /** A string literal, or null where the comment is removed. */
  public final @Nullable SqlNode text;

  /** Creates the node. */
  public CommentOn(
      SqlParserPos position,
      SchemaObject object,
      SqlIdentifier name,
      @Nullable SqlIdentifier table,
      @Nullable SqlNode text) {
    super(position, "COMMENT ON");
    this.object = object;
    this.name = name;
    this.table = table;
    this.text = text;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    writer.keyword(object.words());
    Texts.write(writer, name);
    Texts.clause(writer, "ON", table);
    writer.keyword("IS");
    if (text == null) {
      writer.keyword("NULL");
    } else {
      Texts.write(writer, text);
    }
  }
}

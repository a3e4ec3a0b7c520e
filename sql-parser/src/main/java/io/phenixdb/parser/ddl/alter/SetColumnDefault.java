package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ALTER [COLUMN] name {SET DEFAULT value | DROP DEFAULT}}. */
public final class SetColumnDefault extends SyntaxNode {

  /** The simple name. */
  public final SqlIdentifier column;

  /** The new default, or null where it is dropped. */
  public final @Nullable SqlNode value;

  /** Creates the node. */
  public SetColumnDefault(SqlParserPos position, SqlIdentifier column, @Nullable SqlNode value) {
    super(position, "ALTER COLUMN");
    this.column = column;
    this.value = value;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, column);
    if (value == null) {
      writer.keyword("DROP DEFAULT");
    } else {
      Texts.clause(writer, "SET DEFAULT", value);
    }
  }
}

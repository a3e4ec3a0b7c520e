package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ALTER DATABASE SET name = {value | DEFAULT}}. */
public final class SetDatabaseOption extends Statement {
  /** The name of the setting. */
  public final SqlIdentifier name;

  /** A literal, or null for the default. */
  public final @Nullable SqlNode value;

  /** Creates the node. */
  public SetDatabaseOption(SqlParserPos position, SqlIdentifier name, @Nullable SqlNode value) {
    super(position, "ALTER DATABASE");
    this.name = name;
    this.value = value;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "ALTER DATABASE SET", name);
    if (value == null) {
      writer.keyword("= DEFAULT");
    } else {
      Texts.clause(writer, "=", value);
    }
  }
}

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
  private final SqlIdentifier name;
  private final @Nullable SqlNode value;

  /** Creates the node. */
  public SetDatabaseOption(SqlParserPos position, SqlIdentifier name, @Nullable SqlNode value) {
    super(position);
    this.name = name;
    this.value = value;
  }

  /** Returns the name of the setting. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns a literal, or null for the default. */
  public @Nullable SqlNode value() {
    return value;
  }

  @Override
  public String title() {
    return "ALTER DATABASE";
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

package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code ALTER {SYSTEM | DATABASE database} {SET name {= | TO} {value | DEFAULT} | RESET {name |
 * ALL}}}.
 */
public final class AlterSystem extends Statement {

  /** The setting, or null for all. */
  public final @Nullable SqlIdentifier name;

  /** A literal or a name, or null when the setting is reset. */
  public final @Nullable SqlNode value;

  /** The database, or null for ALTER SYSTEM. */
  public final @Nullable SqlIdentifier database;

  /** Creates the node. */
  public AlterSystem(
      SqlParserPos position,
      @Nullable SqlIdentifier name,
      @Nullable SqlNode value,
      @Nullable SqlIdentifier database) {
    super(position, database == null ? "ALTER SYSTEM" : "ALTER DATABASE");
    this.database = database;
    this.name = name;
    this.value = value;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    if (database != null) {
      Texts.write(writer, database);
    }
    if (name == null) {
      writer.keyword("RESET ALL");
    } else if (value == null) {
      writer.keyword("RESET");
      Texts.write(writer, name);
    } else {
      writer.keyword("SET");
      Texts.write(writer, name);
      writer.keyword("=");
      Texts.write(writer, value);
    }
  }
}

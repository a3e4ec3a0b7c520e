package io.phenixdb.parser.tier;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code CREATE TIER [IF NOT EXISTS] name WITH (location = ..., codec = ...)}. */
public final class CreateTier extends Statement {

  /** The simple name. */
  public final SqlIdentifier name;

  /** Whether an existing tier is no error. */
  public final boolean ifNotExists;

  /** Returns {@link io.phenixdb.parser.tree.OptionEntry}s. */
  public final SqlNodeList options;

  /** Creates the node. */
  public CreateTier(
      SqlParserPos position, SqlIdentifier name, boolean ifNotExists, SqlNodeList options) {
    super(position, "CREATE TIER");
    this.name = name;
    this.ifNotExists = ifNotExists;
    this.options = options;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifNotExists, writer, "IF NOT EXISTS");
    Texts.write(writer, name);
    Texts.listClause(writer, "WITH", options.isEmpty() ? null : options);
  }
}

package io.phenixdb.parser.tier;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ALTER TIER name SET (option = value, ...)} and {@code RESET (option, ...)}. */
public final class AlterTier extends Statement {

  /** The simple name. */
  public final SqlIdentifier name;

  /** Whether the options lose their values. */
  public final boolean reset;

  /** Returns {@link io.phenixdb.parser.tree.OptionEntry}s. */
  public final SqlNodeList options;

  /** Creates the node. */
  public AlterTier(SqlParserPos position, SqlIdentifier name, boolean reset, SqlNodeList options) {
    super(position, "ALTER TIER");
    this.name = name;
    this.reset = reset;
    this.options = options;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, name);
    Texts.listClause(writer, reset ? "RESET" : "SET", options);
  }
}

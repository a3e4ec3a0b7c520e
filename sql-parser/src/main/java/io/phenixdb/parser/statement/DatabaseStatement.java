package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code CREATE DATABASE} and {@code DROP DATABASE}. */
public final class DatabaseStatement extends Statement {
  private final boolean create;

  /** Whether finding nothing to do is no error. */
  public final boolean conditional;

  /** The simple name. */
  public final SqlIdentifier name;

  /** The options, each an {@link OptionEntry}. */
  public final SqlNodeList options;

  /**
   * Creates the node.
   *
   * @param conditional whether IF EXISTS or IF NOT EXISTS is written
   */
  public DatabaseStatement(
      SqlParserPos position,
      boolean create,
      boolean conditional,
      SqlIdentifier name,
      SqlNodeList options) {
    super(position, create ? "CREATE DATABASE" : "DROP DATABASE");
    this.create = create;
    this.conditional = conditional;
    this.name = name;
    this.options = options;
  }

  /** Returns whether it is CREATE. */
  public boolean creates() {
    return create;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(
        writer, title() + (!conditional ? "" : create ? " IF NOT EXISTS" : " IF EXISTS"), name);
    if (create) {
      options.forEach(option -> Texts.write(writer, option));
    } else if (!options.isEmpty()) {
      Texts.listClause(writer, "WITH", options);
    }
  }
}

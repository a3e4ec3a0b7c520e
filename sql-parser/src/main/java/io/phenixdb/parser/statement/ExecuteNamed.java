package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code EXECUTE name [(value, ...)]}: runs a statement of {@link PrepareNamed}. */
public final class ExecuteNamed extends Statement {

  private final SqlIdentifier name;
  private final SqlNodeList arguments;

  /** Creates the node. */
  public ExecuteNamed(SqlParserPos position, SqlIdentifier name, SqlNodeList arguments) {
    super(position);
    this.name = name;
    this.arguments = arguments;
  }

  /** Returns the simple name. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns an expression for each parameter. */
  public SqlNodeList arguments() {
    return arguments;
  }

  @Override
  public String title() {
    return "EXECUTE";
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
    Texts.listClause(writer, "", arguments.isEmpty() ? null : arguments);
  }
}

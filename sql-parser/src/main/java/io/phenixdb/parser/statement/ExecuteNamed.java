package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code EXECUTE name [(value, ...)]}: runs a statement of {@link PrepareNamed}. */
public final class ExecuteNamed extends Statement {

  /** The simple name. */
  public final SqlIdentifier name;

  /** An expression for each parameter. */
  public final SqlNodeList arguments;

  /** Creates the node. */
  public ExecuteNamed(SqlParserPos position, SqlIdentifier name, SqlNodeList arguments) {
    super(position, "EXECUTE");
    this.name = name;
    this.arguments = arguments;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
    Texts.listClause(writer, "", arguments.isEmpty() ? null : arguments);
  }
}

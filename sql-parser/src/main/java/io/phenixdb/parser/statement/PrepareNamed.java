package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code PREPARE name [(type, ...)] AS statement}. The statement's parameters are the names {@code
 * $1}, {@code $2} and so on, which the lexer takes for ordinary ones.
 */
public final class PrepareNamed extends Statement {

  /** The simple name. */
  public final SqlIdentifier name;

  /** The declared types of the first parameters. */
  public final SqlNodeList types;

  /** The statement to run. */
  public final SqlNode statement;

  /**
   * Creates the node.
   *
   * @param types types of the first parameters, as {@code SqlDataTypeSpec}s; may be empty
   */
  public PrepareNamed(
      SqlParserPos position, SqlIdentifier name, SqlNodeList types, SqlNode statement) {
    super(position, "PREPARE");
    this.name = name;
    this.types = types;
    this.statement = statement;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
    Texts.listClause(writer, "", types.isEmpty() ? null : types);
    Texts.queryClause(writer, statement);
  }
}

package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code CREATE DOMAIN name [AS] type [DEFAULT value] [NOT NULL] [[CONSTRAINT name] CHECK (...)]}.
 */
public final class CreateDomain extends Statement {
  /** The domain as a column would be defined; its name may have a schema. */
  public final ColumnDefinition definition;

  /**
   * Creates the node.
   *
   * @param definition a column of the domain's name, perhaps with its schema
   */
  public CreateDomain(SqlParserPos position, ColumnDefinition definition) {
    super(position, "CREATE DOMAIN");
    this.definition = definition;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, definition);
  }
}

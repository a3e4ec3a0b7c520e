package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code CREATE TYPE name AS ENUM ('label', ...)}. */
public final class CreateEnum extends Statement {
  /** The name, perhaps with its schema. */
  public final SqlIdentifier name;

  /** The labels in their order. */
  public final SqlNodeList labels;

  /**
   * Creates the node.
   *
   * @param labels strings, perhaps none
   */
  public CreateEnum(SqlParserPos position, SqlIdentifier name, SqlNodeList labels) {
    super(position, "CREATE TYPE");
    this.name = name;
    this.labels = labels;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, name);
    Texts.listClause(writer, "AS ENUM", labels);
  }
}

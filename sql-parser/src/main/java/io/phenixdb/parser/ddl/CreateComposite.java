package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code CREATE TYPE name AS (field type, ...)}. */
public final class CreateComposite extends Statement {
  /** The name, perhaps with its schema. */
  public final SqlIdentifier name;

  private final SqlNodeList fields;

  /**
   * Creates the node.
   *
   * @param fields {@link ColumnDefinition}s without properties, perhaps none
   */
  public CreateComposite(SqlParserPos position, SqlIdentifier name, SqlNodeList fields) {
    super(position, "CREATE TYPE");
    this.name = name;
    this.fields = fields;
  }

  /** Returns the fields in their order. */
  public List<ColumnDefinition> fields() {
    return fields.stream().map(ColumnDefinition.class::cast).toList();
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, name);
    Texts.listClause(writer, "AS", fields);
  }
}

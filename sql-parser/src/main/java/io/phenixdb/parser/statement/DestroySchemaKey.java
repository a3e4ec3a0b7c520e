package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA name}. */
public final class DestroySchemaKey extends Statement {
  private final SqlIdentifier schema;

  /** Creates the node. */
  public DestroySchemaKey(SqlParserPos position, SqlIdentifier schema) {
    super(position);
    this.schema = schema;
  }

  /** Returns the name of the dropped schema. */
  public SqlIdentifier schema() {
    return schema;
  }

  @Override
  public String title() {
    return "ALTER DATABASE";
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return List.of(schema);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new DestroySchemaKey(position, children.name(0));
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, "ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA", schema);
  }
}

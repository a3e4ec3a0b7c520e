package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ALTER [COLUMN] name [SET DATA] TYPE type [COLLATE name] [USING expression]}. */
public final class SetColumnType extends SyntaxNode {

  /** The simple name. */
  public final SqlIdentifier column;

  /** The new type. */
  public final SqlDataTypeSpec type;

  /** The new collation, or null for the default. */
  public final @Nullable SqlIdentifier collation;

  /** What the new values are made of, or null for the old ones. */
  public final @Nullable SqlNode using;

  /** Creates the node. */
  public SetColumnType(
      SqlParserPos position,
      SqlIdentifier column,
      SqlDataTypeSpec type,
      @Nullable SqlIdentifier collation,
      @Nullable SqlNode using) {
    super(position, "ALTER COLUMN");
    this.column = column;
    this.type = type;
    this.using = using;
    this.collation = collation;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, column);
    Texts.clause(writer, "SET DATA TYPE", type);
    Texts.clause(writer, "COLLATE", collation);
    Texts.clause(writer, "USING", using);
  }
}

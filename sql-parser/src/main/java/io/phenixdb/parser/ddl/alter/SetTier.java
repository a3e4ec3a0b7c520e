package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code SET TIER tier [WHERE condition]}: moves rows now. */
public final class SetTier extends SyntaxNode {

  /** The target tier, a simple name in lower case. */
  public final SqlIdentifier tier;

  /** Which rows move, or null for all. */
  public final @Nullable SqlNode where;

  /** Creates the node. */
  public SetTier(SqlParserPos position, SqlIdentifier tier, @Nullable SqlNode where) {
    super(position, "SET TIER");
    this.tier = tier;
    this.where = where;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), tier);
    Texts.clause(writer, "WHERE", where);
  }
}

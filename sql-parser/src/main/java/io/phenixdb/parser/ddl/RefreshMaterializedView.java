package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code REFRESH MATERIALIZED VIEW [CONCURRENTLY] name [WITH NO DATA | WHERE condition]}. Readers
 * never wait, so the word CONCURRENTLY changes nothing.
 */
public final class RefreshMaterializedView extends Statement {

  /** The view's name, perhaps with its schema. */
  public final SqlIdentifier name;

  /** Whether the view gets the rows that its query has now. */
  public final boolean withData;

  /** Selects the final rows of a continuous aggregate that are recomputed too; null for none. */
  public final @Nullable SqlNode condition;

  /**
   * Creates the node.
   *
   * @param withData false when the view is to be emptied
   */
  public RefreshMaterializedView(
      SqlParserPos position, SqlIdentifier name, boolean withData, @Nullable SqlNode condition) {
    super(position, "REFRESH MATERIALIZED VIEW");
    this.name = name;
    this.withData = withData;
    this.condition = condition;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
    Texts.wordsIf(!withData, writer, "WITH NO DATA");
    Texts.clause(writer, "WHERE", condition);
  }
}

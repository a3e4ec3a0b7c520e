package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code table [AS alias] [KEY (columns)] [labels and properties]}. */
public final class VertexTable extends SyntaxNode {

  /** The table. */
  public final SqlIdentifier table;

  /** The simple name of the element table in the graph, or null for the table's own. */
  public final @Nullable SqlIdentifier alias;

  /** The key columns, or null for the primary key. */
  public final @Nullable SqlNodeList key;

  /**
   * Returns {@link LabelClause}s; none means one label with the element table's name and all
   * columns.
   */
  public final SqlNodeList labels;

  /** Creates the node. */
  public VertexTable(
      SqlParserPos position,
      SqlIdentifier table,
      @Nullable SqlIdentifier alias,
      @Nullable SqlNodeList key,
      SqlNodeList labels) {
    super(position, "VERTEX TABLE");
    this.table = table;
    this.alias = alias;
    this.key = key;
    this.labels = labels;
  }

  /** Returns the labels as written. */
  public List<LabelClause> labelClauses() {
    return labels.stream().map(LabelClause.class::cast).toList();
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.write(writer, table);
    Texts.clause(writer, "AS", alias);
    Texts.listClause(writer, "KEY", key);
    for (SqlNode label : labels) {
      Texts.write(writer, label);
    }
  }
}

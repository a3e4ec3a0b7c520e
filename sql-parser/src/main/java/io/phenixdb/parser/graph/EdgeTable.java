package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code table [AS alias] [KEY (columns)] SOURCE ... DESTINATION ... [labels and properties] [WITH
 * (options)]}.
 */
public final class EdgeTable extends SyntaxNode {

  /** Table, alias, key and labels. */
  public final VertexTable element;

  /** Where an edge begins. */
  public final EndPoint source;

  /** Where it ends. */
  public final EndPoint destination;

  /**
   * Returns {@link io.phenixdb.parser.tree.OptionEntry}s, for example {@code probability =
   * learned}; perhaps none.
   */
  public final SqlNodeList options;

  /** Creates the node. */
  public EdgeTable(
      SqlParserPos position,
      VertexTable element,
      EndPoint source,
      EndPoint destination,
      SqlNodeList options) {
    super(position, "EDGE TABLE");
    this.element = element;
    this.source = source;
    this.destination = destination;
    this.options = options;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.write(writer, element.table);
    Texts.clause(writer, "AS", element.alias);
    Texts.listClause(writer, "KEY", element.key);
    writer.keyword("SOURCE");
    Texts.write(writer, source);
    writer.keyword("DESTINATION");
    Texts.write(writer, destination);
    for (SqlNode label : element.labels) {
      Texts.write(writer, label);
    }
    Texts.listClause(writer, "WITH", options.isEmpty() ? null : options);
  }
}

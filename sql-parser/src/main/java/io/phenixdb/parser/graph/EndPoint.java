package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code [KEY (columns) REFERENCES] vertexTable [(columns)]}: one end of the edges of a table. */
public final class EndPoint extends SyntaxNode {

  /** The columns of the edge table, or null where a foreign key gives them. */
  public final @Nullable SqlNodeList key;

  /** The element table of the vertices, a simple name. */
  public final SqlIdentifier vertexTable;

  /** The columns there, or null for the vertex key. */
  public final @Nullable SqlNodeList referencedColumns;

  /** Creates the node. */
  public EndPoint(
      SqlParserPos position,
      @Nullable SqlNodeList key,
      SqlIdentifier vertexTable,
      @Nullable SqlNodeList referencedColumns) {
    super(position, "END POINT");
    this.key = key;
    this.vertexTable = vertexTable;
    this.referencedColumns = referencedColumns;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.listClause(writer, "KEY", key);
    Texts.clause(writer, key == null ? "" : "REFERENCES", vertexTable);
    Texts.listClause(writer, "", referencedColumns);
  }
}

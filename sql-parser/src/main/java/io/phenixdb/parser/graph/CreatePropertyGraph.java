package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code CREATE [OR REPLACE] [TEMPORARY] PROPERTY GRAPH [IF NOT EXISTS] name [VERTEX TABLES (...)
 * [EDGE TABLES (...)]]}.
 */
public final class CreatePropertyGraph extends Statement {

  /** The name, perhaps with its schema. */
  public final SqlIdentifier name;

  /** Whether an existing graph is replaced. */
  public final boolean orReplace;

  /** Whether the graph lasts only as long as the session. */
  public final boolean temporary;

  /** Whether an existing graph is no error. */
  public final boolean ifNotExists;

  private final SqlNodeList vertices;
  private final SqlNodeList edges;

  /** Creates the node. */
  public CreatePropertyGraph(
      SqlParserPos position,
      SqlIdentifier name,
      boolean orReplace,
      boolean temporary,
      boolean ifNotExists,
      SqlNodeList vertices,
      SqlNodeList edges) {
    super(position, "CREATE PROPERTY GRAPH");
    this.name = name;
    this.orReplace = orReplace;
    this.temporary = temporary;
    this.ifNotExists = ifNotExists;
    this.vertices = vertices;
    this.edges = edges;
  }

  /** Returns the vertex tables. */
  public List<VertexTable> vertexTables() {
    return vertices.stream().map(VertexTable.class::cast).toList();
  }

  /** Returns the edge tables. */
  public List<EdgeTable> edgeTables() {
    return edges.stream().map(EdgeTable.class::cast).toList();
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(orReplace ? "CREATE OR REPLACE" : "CREATE");
    Texts.wordsIf(temporary, writer, "TEMPORARY");
    writer.keyword("PROPERTY GRAPH");
    Texts.wordsIf(ifNotExists, writer, "IF NOT EXISTS");
    Texts.write(writer, name);
    Texts.listClause(writer, "VERTEX TABLES", vertices.isEmpty() ? null : vertices);
    Texts.listClause(writer, "EDGE TABLES", edges.isEmpty() ? null : edges);
  }
}

package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code ALTER PROPERTY GRAPH [IF EXISTS] name} and one of {@code ADD [VERTEX TABLES (...)] [ADD
 * EDGE TABLES (...)]}, {@code DROP VERTEX | EDGE TABLES (alias, ...) [CASCADE]}, {@code RENAME TO
 * name} and {@code SET SCHEMA name}.
 */
public final class AlterPropertyGraph extends Statement {

  /** What is altered; of the lists those that an action has no use for are empty. */
  public enum Action {
    ADD,
    DROP_VERTEX_TABLES,
    DROP_EDGE_TABLES,
    RENAME,
    SET_SCHEMA
  }

  /** The name, perhaps with its schema. */
  public final SqlIdentifier name;

  /** Whether a graph that is not there is no error. */
  public final boolean ifExists;

  /** What is altered. */
  public final Action action;

  /** The {@link VertexTable}s to add. */
  public final SqlNodeList vertices;

  /** The {@link EdgeTable}s to add. */
  public final SqlNodeList edges;

  private final SqlNodeList names;

  /** Whether what depends on the dropped element tables is dropped too. */
  public final boolean cascade;

  /**
   * Creates the node.
   *
   * @param vertices {@link VertexTable}s to add
   * @param edges {@link EdgeTable}s to add
   * @param names element tables to drop, or the one new name
   */
  public AlterPropertyGraph(
      SqlParserPos position,
      SqlIdentifier name,
      boolean ifExists,
      Action action,
      SqlNodeList vertices,
      SqlNodeList edges,
      SqlNodeList names,
      boolean cascade) {
    super(position, "ALTER PROPERTY GRAPH");
    this.name = name;
    this.ifExists = ifExists;
    this.action = action;
    this.vertices = vertices;
    this.edges = edges;
    this.names = names;
    this.cascade = cascade;
  }

  /** Returns the element tables to drop, or the one new name. */
  public List<SqlIdentifier> names() {
    return names.stream().map(SqlIdentifier.class::cast).toList();
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, name);
    switch (action) {
      case ADD -> {
        Texts.listClause(writer, "ADD VERTEX TABLES", vertices.isEmpty() ? null : vertices);
        Texts.listClause(writer, "ADD EDGE TABLES", edges.isEmpty() ? null : edges);
      }
      case DROP_VERTEX_TABLES -> Texts.listClause(writer, "DROP VERTEX TABLES", names);
      case DROP_EDGE_TABLES -> Texts.listClause(writer, "DROP EDGE TABLES", names);
      case RENAME -> Texts.clause(writer, "RENAME TO", names.get(0));
      case SET_SCHEMA -> Texts.clause(writer, "SET SCHEMA", names.get(0));
    }
    Texts.wordsIf(cascade, writer, "CASCADE");
  }
}

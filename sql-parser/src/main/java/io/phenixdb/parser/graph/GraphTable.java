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

/**
 * {@code GRAPH_TABLE (graph MATCH patterns [WHERE condition] [ONE ROW PER ...] COLUMNS (...))}, a
 * factor of FROM.
 */
public final class GraphTable extends SyntaxNode {

  /** The property graph. */
  public final SqlIdentifier graph;

  /** Returns {@link PathPattern}s that share their variables. */
  public final SqlNodeList patterns;

  /** The condition over all patterns, or null. */
  public final @Nullable SqlNode where;

  /** How a match becomes several rows, or null for one row. */
  public final @Nullable PathRows rows;

  /** Expressions, with AS where they are named. */
  public final SqlNodeList columns;

  /** Creates the node. */
  public GraphTable(
      SqlParserPos position,
      SqlIdentifier graph,
      SqlNodeList patterns,
      @Nullable SqlNode where,
      @Nullable PathRows rows,
      SqlNodeList columns) {
    super(position, "GRAPH_TABLE");
    this.graph = graph;
    this.patterns = patterns;
    this.where = where;
    this.rows = rows;
    this.columns = columns;
  }

  /** Returns the patterns. */
  public List<PathPattern> pathPatterns() {
    return patterns.stream().map(PathPattern.class::cast).toList();
  }

  @Override
  protected void write(SqlWriter writer) {
    SqlWriter.Frame frame = writer.startFunCall("GRAPH_TABLE");
    Texts.write(writer, graph);
    writer.keyword("MATCH");
    Texts.commaList(writer, patterns);
    Texts.clause(writer, "WHERE", where);
    if (rows != null) {
      Texts.write(writer, rows);
    }
    Texts.listClause(writer, "COLUMNS", columns);
    writer.endFunCall(frame);
  }
}

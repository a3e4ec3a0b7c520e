package io.phenixdb.parser.time;

import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code GRAPH_TABLE (...) FOR SYSTEM_TIME AS OF moment}: a pattern in a graph as it was. */
public final class PastGraph extends SyntaxNode {
  /** The GRAPH_TABLE. */
  public final GraphTable pattern;

  private final PastTable graph;

  PastGraph(GraphTable pattern, PastTable graph) {
    super(graph.getParserPosition(), graph.title());
    this.pattern = pattern;
    this.graph = graph;
  }

  /** Returns the same moment of a table. */
  public PastTable of(SqlIdentifier table) {
    return graph.of(table);
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return Arrays.asList(pattern, graph.first);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, List<@Nullable SqlNode> children) {
    GraphTable other = (GraphTable) Objects.requireNonNull(children.getFirst());
    return new PastGraph(
        other,
        new PastTable(
            position, other.graph, graph.range, Objects.requireNonNull(children.getLast()), null));
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.write(writer, pattern);
    graph.writeClause(writer);
  }
}

package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code ONE ROW PER VERTEX (v)} or {@code ONE ROW PER STEP (v1, e, v2)}, with {@code [IN (path)]}.
 */
public final class PathRows extends SyntaxNode {
  private final SqlNodeList variables;
  private final @Nullable SqlNodeList paths;

  /** Creates the node. */
  public PathRows(SqlParserPos position, SqlNodeList variables, @Nullable SqlNodeList paths) {
    super(position, variables.size() == 1 ? "ONE ROW PER VERTEX" : "ONE ROW PER STEP");
    this.variables = variables;
    this.paths = paths;
  }

  /** Returns the iterator variables: one for a vertex, or three for a step. */
  public List<SqlIdentifier> variables() {
    return variables.stream().map(SqlIdentifier.class::cast).toList();
  }

  /** Returns the path variables after IN; none without that clause. */
  public List<SqlIdentifier> paths() {
    return paths == null ? List.of() : paths.stream().map(SqlIdentifier.class::cast).toList();
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.listClause(writer, title(), variables);
    Texts.listClause(writer, "IN", paths);
  }
}

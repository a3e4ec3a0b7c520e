package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code ALTER PROPERTY GRAPH [IF EXISTS] name ALTER VERTEX | EDGE TABLE alias} and a change to its
 * labels.
 */
public final class AlterElementTable extends Statement {
  /** What is altered. */
  public enum Action {
    ADD_LABELS,
    DROP_LABEL,
    ADD_PROPERTIES,
    DROP_PROPERTIES
  }

  /** The name of the graph, perhaps with its schema. */
  public final SqlIdentifier graph;

  /** Whether a missing graph is no error. */
  public final boolean ifExists;

  private final boolean edge;

  /** The name of the element table in the graph. */
  public final SqlIdentifier alias;

  /** What is altered. */
  public final Action action;

  private final SqlNodeList labels;

  /** Whether what depends on the dropped label or properties is dropped too. */
  public final boolean cascade;

  /** Creates the node. */
  public AlterElementTable(
      SqlParserPos position,
      SqlIdentifier graph,
      boolean ifExists,
      boolean edge,
      SqlIdentifier alias,
      Action action,
      SqlNodeList labels,
      boolean cascade) {
    super(position, "ALTER PROPERTY GRAPH");
    this.graph = graph;
    this.ifExists = ifExists;
    this.edge = edge;
    this.alias = alias;
    this.action = action;
    this.labels = labels;
    this.cascade = cascade;
  }

  /** Returns whether an edge table is altered, and not a vertex table. */
  public boolean isEdge() {
    return edge;
  }

  /** Returns the labels to add, or the one label to change with the properties to add or drop. */
  public List<LabelClause> labels() {
    return labels.stream().map(LabelClause.class::cast).toList();
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifExists, writer, "IF EXISTS");
    Texts.write(writer, graph);
    Texts.clause(writer, edge ? "ALTER EDGE TABLE" : "ALTER VERTEX TABLE", alias);
    for (LabelClause label : labels()) {
      switch (action) {
        case ADD_LABELS -> Texts.clause(writer, "ADD", label);
        case DROP_LABEL -> Texts.clause(writer, "DROP LABEL", label.name);
        case ADD_PROPERTIES -> writeProperties(writer, label, "ADD PROPERTIES");
        case DROP_PROPERTIES -> writeProperties(writer, label, "DROP PROPERTIES");
      }
    }
    Texts.wordsIf(cascade, writer, "CASCADE");
  }

  private static void writeProperties(SqlWriter writer, LabelClause label, String words) {
    Texts.clause(writer, "ALTER LABEL", label.name);
    Texts.listClause(writer, words, label.properties);
  }
}

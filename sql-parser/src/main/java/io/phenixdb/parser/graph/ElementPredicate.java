package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code element IS [NOT]} followed by {@code LABELED labels}, {@code SOURCE OF edge}, {@code
 * DESTINATION OF edge} or {@code DIRECTED}.
 */
public final class ElementPredicate extends SyntaxNode {

  /** What is asked of the element. */
  public enum Test {
    LABELED,
    SOURCE,
    DESTINATION,
    DIRECTED
  }

  private final SqlNode element;
  private final Test test;
  private final boolean negated;
  private final @Nullable SqlIdentifier edge;
  private final @Nullable LabelExpression labels;

  /** Creates the node. */
  public ElementPredicate(
      SqlParserPos position,
      SqlNode element,
      Test test,
      boolean negated,
      @Nullable SqlIdentifier edge,
      @Nullable LabelExpression labels) {
    super(position);
    this.element = element;
    this.test = test;
    this.negated = negated;
    this.edge = edge;
    this.labels = labels;
  }

  /** Returns the operand, which must name a variable. */
  public SqlNode element() {
    return element;
  }

  /** Returns what is asked of it. */
  public Test test() {
    return test;
  }

  /** Returns whether NOT is written. */
  public boolean negated() {
    return negated;
  }

  /** Returns the edge of SOURCE OF and DESTINATION OF, or null. */
  public @Nullable SqlIdentifier edge() {
    return edge;
  }

  /** Returns the labels of LABELED, or null. */
  public @Nullable LabelExpression labels() {
    return labels;
  }

  @Override
  public String title() {
    return (negated ? "IS NOT " : "IS ") + test + (edge == null ? "" : " OF");
  }

  @Override
  protected void write(SqlWriter writer) {
    SqlWriter.Frame frame = writer.startList("(", ")");
    Texts.write(writer, element);
    writer.keyword(title());
    if (edge != null) {
      Texts.write(writer, edge);
    }
    if (labels != null) {
      writer.literal(labels.toString());
    }
    writer.endList(frame);
  }
}

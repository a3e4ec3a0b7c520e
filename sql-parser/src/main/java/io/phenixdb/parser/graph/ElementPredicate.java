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

  /** The operand, which must name a variable. */
  public final SqlNode element;

  /** What is asked of it. */
  public final Test test;

  /** Whether NOT is written. */
  public final boolean negated;

  /** The edge of SOURCE OF and DESTINATION OF, or null. */
  public final @Nullable SqlIdentifier edge;

  /** The labels of LABELED, or null. */
  public final @Nullable LabelExpression labels;

  /** Creates the node. */
  public ElementPredicate(
      SqlParserPos position,
      SqlNode element,
      Test test,
      boolean negated,
      @Nullable SqlIdentifier edge,
      @Nullable LabelExpression labels) {
    super(position, (negated ? "IS NOT " : "IS ") + test + (edge == null ? "" : " OF"));
    this.element = element;
    this.test = test;
    this.negated = negated;
    this.edge = edge;
    this.labels = labels;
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

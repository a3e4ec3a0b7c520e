package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code -[[variable] [IS labels] [WHERE condition] [COST expression]]->} with its direction and
 * quantifier.
 */
public final class EdgePattern extends SyntaxNode {

  /** In which direction edges are followed. */
  public final EdgeDirection direction;

  /** The simple name, or null. */
  public final @Nullable SqlIdentifier variable;

  /** The labels that it may bear, or null for any. */
  public final @Nullable LabelExpression label;

  /** The condition, or null. */
  public final @Nullable SqlNode where;

  /** What following one edge costs, for CHEAPEST, or null. */
  public final @Nullable SqlNode cost;

  /** How often it repeats. */
  public final Quantifier quantifier;

  /** Creates the node. */
  public EdgePattern(
      SqlParserPos position,
      EdgeDirection direction,
      @Nullable SqlIdentifier variable,
      @Nullable LabelExpression label,
      @Nullable SqlNode where,
      @Nullable SqlNode cost,
      Quantifier quantifier) {
    super(position, "EDGE PATTERN");
    this.direction = direction;
    this.variable = variable;
    this.label = label;
    this.where = where;
    this.cost = cost;
    this.quantifier = quantifier;
  }

  @Override
  protected List<Object> attributes() {
    return List.of(direction, label == null ? "" : label.toString(), quantifier);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.print(direction.open() + "[");
    writer.setNeedWhitespace(false);
    Filler.write(writer, variable, label, where);
    Texts.clause(writer, "COST", cost);
    writer.setNeedWhitespace(false);
    writer.print("]" + direction.close() + quantifier);
    writer.setNeedWhitespace(true);
  }
}

package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.SyntaxNode;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ([variable] [IS labels] [WHERE condition])}. */
public final class NodePattern extends SyntaxNode {

  /** The simple name, or null. */
  public final @Nullable SqlIdentifier variable;

  /** The labels that it may bear, or null for any. */
  public final @Nullable LabelExpression label;

  /** The condition, or null. */
  public final @Nullable SqlNode where;

  /** Creates the node. */
  public NodePattern(
      SqlParserPos position,
      @Nullable SqlIdentifier variable,
      @Nullable LabelExpression label,
      @Nullable SqlNode where) {
    super(position, "NODE PATTERN");
    this.variable = variable;
    this.label = label;
    this.where = where;
  }

  @Override
  protected List<Object> attributes() {
    return List.of(label == null ? "" : label.toString());
  }

  @Override
  protected void write(SqlWriter writer) {
    SqlWriter.Frame frame = writer.startList("(", ")");
    Filler.write(writer, variable, label, where);
    writer.endList(frame);
  }
}

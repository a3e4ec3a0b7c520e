package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code ([variable =] [mode] element ... [WHERE condition])} with its quantifier: a parenthesised
 * path.
 */
public final class PathGroup extends SyntaxNode {

  /** Which repetitions a path may have. */
  public final PathPrefix.Mode mode;

  /** The simple name of the sub-path, or null. */
  public final @Nullable SqlIdentifier variable;

  /** As in {@link PathPattern}. */
  public final SqlNodeList elements;

  /** The condition on one repetition, or null. */
  public final @Nullable SqlNode where;

  /** How often it repeats. */
  public final Quantifier quantifier;

  /** Creates the node. */
  public PathGroup(
      SqlParserPos position,
      PathPrefix.Mode mode,
      @Nullable SqlIdentifier variable,
      SqlNodeList elements,
      @Nullable SqlNode where,
      Quantifier quantifier) {
    super(position, "PATH GROUP");
    this.mode = mode;
    this.variable = variable;
    this.elements = elements;
    this.where = where;
    this.quantifier = quantifier;
  }

  @Override
  protected void write(SqlWriter writer) {
    SqlWriter.Frame frame = writer.startList("(", ")");
    if (variable != null) {
      Texts.write(writer, variable);
      writer.keyword("=");
    }
    Texts.wordsIf(mode != PathPrefix.Mode.WALK, writer, mode.name());
    for (SqlNode element : elements) {
      Texts.write(writer, element);
    }
    Texts.clause(writer, "WHERE", where);
    writer.endList(frame);
    if (!quantifier.isOnce()) {
      writer.setNeedWhitespace(false);
      writer.print(quantifier.toString());
      writer.setNeedWhitespace(true);
    }
  }
}

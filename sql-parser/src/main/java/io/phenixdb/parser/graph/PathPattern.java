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
 * {@code [variable =] [prefix] element ...}. The elements begin and end with a node or a group and
 * never hold two edges in a row: nodes that the text leaves out are filled in.
 */
public final class PathPattern extends SyntaxNode {

  /** The path variable, or null. */
  public final @Nullable SqlIdentifier variable;

  /** How many paths, of which kind. */
  public final PathPrefix prefix;

  /** Returns {@link NodePattern}s, {@link EdgePattern}s and {@link PathGroup}s. */
  public final SqlNodeList elements;

  /** Creates the node. */
  public PathPattern(
      SqlParserPos position,
      @Nullable SqlIdentifier variable,
      PathPrefix prefix,
      SqlNodeList elements) {
    super(position, "PATH PATTERN");
    this.variable = variable;
    this.prefix = prefix;
    this.elements = elements;
  }

  @Override
  protected void write(SqlWriter writer) {
    if (variable != null) {
      Texts.write(writer, variable);
      writer.keyword("=");
    }
    prefix.write(writer);
    for (SqlNode element : elements) {
      Texts.write(writer, element);
    }
  }
}

package io.phenixdb.parser.tree;

import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.ImmutableNullableList;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/**
 * A node of our own in the syntax tree: a call whose operands are its child nodes and whose other
 * properties (flags, names of enums) are attributes.
 *
 * <p>By default, the fields that hold nodes are the children and the others are the attributes. One
 * constructor then takes the position and all fields, in the order of their declaration. A node of
 * another shape overrides {@link #children}, {@link #withChildren} and {@link #attributes}.
 *
 * <p>Nodes are immutable, and their fields are public as in Calcite's statements; {@link
 * #setOperand} throws. A visitor that rebuilds calls, such as Calcite's {@code SqlShuttle}, works
 * on them: the operator of each node makes a copy with new operands.
 */
public abstract class SyntaxNode extends SqlCall {
  private final String title;

  /** Creates a node at a position of the statement's text, with its {@link #title}. */
  protected SyntaxNode(SqlParserPos position, String title) {
    super(position);
    this.title = title;
  }

  /** Returns the words that name this kind of node, for example {@code CREATE TABLE}. */
  public final String title() {
    return title;
  }

  /** Returns the child nodes; an absent optional child is null. */
  protected List<@Nullable SqlNode> children() {
    return NodeFields.values(this, SqlNode.class);
  }

  /** Returns a copy of this node with other children, given in the order of {@link #children()}. */
  protected SyntaxNode withChildren(SqlParserPos position, List<@Nullable SqlNode> children) {
    return children().isEmpty()
        ? this
        : (SyntaxNode) NodeFields.copy(this, position, children.iterator());
  }

  /** Writes the canonical text. */
  protected abstract void write(SqlWriter writer);

  /** Returns what distinguishes this node from others of its class besides its children. */
  protected List<? extends @Nullable Object> attributes() {
    return NodeFields.values(this, Object.class);
  }

  /** Returns the kind that the node's operator bears. */
  protected SqlKind operatorKind() {
    return SqlKind.OTHER;
  }

  @Override
  public final SqlOperator getOperator() {
    return new NodeOperator(this);
  }

  @Override
  @SuppressWarnings("NullAway") // Calcite's list may hold nulls, its signature does not say so
  public final List<SqlNode> getOperandList() {
    return (List<SqlNode>) (List<?>) ImmutableNullableList.copyOf(children());
  }

  @Override
  public final void unparse(SqlWriter writer, int leftPrecedence, int rightPrecedence) {
    write(writer);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a short cut; what follows compares values
  public boolean equalsDeep(@Nullable SqlNode node, Litmus litmus) {
    if (this == node) {
      return litmus.succeed();
    }
    if (!(node instanceof SyntaxNode other)
        || other.getClass() != getClass()
        || !attributes().equals(other.attributes())) {
      return litmus.fail("{} differs from {}", this, node);
    }
    return SqlNode.equalDeep(getOperandList(), other.getOperandList(), litmus);
  }
}

package io.phenixdb.parser.dml;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code (query FOR UPDATE ...)}. Unlike {@link RowLock}, it can hold any query: the planner
 * decides whether the rows can be locked.
 */
public final class LockingSubquery extends SyntaxNode {
  private final SqlNode query;
  private final RowLock.Mode mode;
  private final List<SqlIdentifier> names;

  /**
   * Creates the node.
   *
   * @param position of the FOR clause
   * @param names what OF names, or empty
   */
  public LockingSubquery(
      SqlParserPos position, SqlNode query, RowLock.Mode mode, List<SqlIdentifier> names) {
    super(position);
    this.query = query;
    this.mode = mode;
    this.names = List.copyOf(names);
  }

  /** Returns the query without its locking clause. */
  public SqlNode query() {
    return query;
  }

  /**
   * Returns a query with this locking clause, as {@link RowLock#of} does.
   *
   * @throws ParseError if the query cannot have the clause
   */
  public SqlNode locking(SqlNode rows) {
    return RowLock.of(rows, mode, names, getParserPosition());
  }

  @Override
  public String title() {
    return mode.title();
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return List.of(query);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new LockingSubquery(position, children.node(0), mode, names);
  }

  @Override
  protected List<Object> attributes() {
    return List.of(mode, aliases());
  }

  private List<String> aliases() {
    return names.stream().map(name -> name.names.getLast()).toList();
  }

  @Override
  protected void write(SqlWriter writer) {
    // In a frame of this type a query does not add parentheses of its own.
    SqlWriter.Frame frame = writer.startList(SqlWriter.FrameTypeEnum.ORDER_BY, "(", ")");
    Texts.write(writer, query);
    mode.write(writer, aliases());
    writer.endList(frame);
  }
}

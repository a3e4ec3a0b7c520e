package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import java.util.List;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** CREATE, DROP or COMMENT ON for extensions that are built in. */
public final class ExtensionStatement extends Statement {
  private final Action action;
  private final List<String> names;
  private final String comment;
  private final String text;

  /** What the statement does. */
  public enum Action {
    CREATE,
    DROP,
    COMMENT_ON
  }

  /**
   * Creates the node.
   *
   * @param comment empty unless the statement sets one
   * @param text all of it, as written
   */
  public ExtensionStatement(Action action, List<String> names, String comment, String text) {
    super(new SqlParserPos(1, 1));
    this.action = action;
    this.names = List.copyOf(names);
    this.comment = comment;
    this.text = text;
  }

  /** Returns what it does. */
  public Action action() {
    return action;
  }

  /** Returns the extensions. Only DROP has more than one. */
  public List<String> names() {
    return names;
  }

  /** Returns the new comment, which is empty for none. */
  public String comment() {
    return comment;
  }

  @Override
  public String title() {
    return action.name().replace('_', ' ') + " EXTENSION";
  }

  @Override
  protected List<Object> attributes() {
    return List.of(text);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.literal(text);
  }
}

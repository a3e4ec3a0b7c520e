package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.VerbatimStatement;
import java.util.List;
import org.apache.calcite.sql.parser.SqlParserPos;

/** CREATE, DROP or COMMENT ON for extensions that are built in. */
public final class ExtensionStatement extends VerbatimStatement {
  private final Action action;
  private final List<String> names;
  private final String comment;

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
    super(new SqlParserPos(1, 1), action.name().replace('_', ' ') + " EXTENSION", text);
    this.action = action;
    this.names = List.copyOf(names);
    this.comment = comment;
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
}

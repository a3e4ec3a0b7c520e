package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.VerbatimStatement;
import java.util.List;
import org.apache.calcite.sql.parser.SqlParserPos;

/** CREATE, DROP or COMMENT ON for extensions that are built in. */
public final class ExtensionStatement extends VerbatimStatement {
  /** What it does. */
  public final Action action;

  /** The extensions. Only DROP has more than one. */
  public final List<String> names;

  /** The new comment, which is empty for none. */
  public final String comment;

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
}

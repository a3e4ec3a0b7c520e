package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.expression.GroupsWindow;
import io.phenixdb.planner.binder.scope.QueryLevel;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.parser.SqlParserPos;

/** The windows that a WINDOW clause names (ISO/IEC 9075-2, 7.15). Stateless. */
public final class NamedWindows {
  private NamedWindows() {}

  /** Adds the windows of a WINDOW clause to a query. */
  public static void define(SqlNodeList windows, QueryLevel level) {
    for (SqlNode window : windows) {
      SqlIdentifier name = Objects.requireNonNull(((SqlWindow) window).getDeclName());
      if (level.namedWindows().putIfAbsent(name.getSimple(), resolve(window, level)) != null) {
        throw error(name, "window \"" + name + "\" is already defined");
      }
    }
  }

  /** What follows OVER, with everything that it takes over from a named window. */
  static SqlWindow resolve(SqlNode written, QueryLevel level) {
    if (written instanceof SqlIdentifier name) {
      SqlWindow named = level.namedWindows().get(name.getSimple());
      if (named == null) {
        throw StatementErrors.at(
            name, SqlState.UNDEFINED_OBJECT, "there is no window \"" + name + "\"");
      }
      return named;
    }
    SqlWindow window = (SqlWindow) written;
    SqlIdentifier name = window.getRefName();
    if (name == null) {
      return window;
    }
    SqlWindow base = resolve(name, level);
    if (!window.getPartitionList().isEmpty()) {
      throw error(window, "cannot override PARTITION BY clause of window \"" + name + "\"");
    }
    if (!window.getOrderList().isEmpty() && !base.getOrderList().isEmpty()) {
      throw error(window, "cannot override ORDER BY clause of window \"" + name + "\"");
    }
    if (base.getLowerBound() != null || base.getUpperBound() != null) {
      throw error(
          window, "window \"" + name + "\" has a frame, so OVER must name it without parentheses");
    }
    SqlParserPos position = window.getParserPosition();
    SqlWindow merged =
        SqlWindow.create(
            null,
            null,
            base.getPartitionList(),
            base.getOrderList().isEmpty() ? window.getOrderList() : base.getOrderList(),
            SqlLiteral.createBoolean(window.isRows(), position),
            window.getLowerBound(),
            window.getUpperBound(),
            null,
            window.getExclude(),
            position);
    return window instanceof GroupsWindow ? new GroupsWindow(merged) : merged;
  }

  private static DatabaseException error(SqlNode place, String message) {
    return StatementErrors.at(place, SqlState.WINDOWING_ERROR, message);
  }
}

package io.phenixdb.planner.syntax;

import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;

/**
 * In a syntax tree that the planner builds: the item of FROM over which RETURNING reads {@code old}
 * and {@code new}. Its operand has the columns of the changed row, then those of the old row and of
 * the new row. Each version ends with a column that is NULL if it does not exist. Immutable.
 */
public final class RowVersions extends SqlSpecialOperator {
  /** The names of the versions, in their order. */
  public static final List<String> NAMES = List.of("old", "new");

  private final Set<String> visible;

  private RowVersions(Set<String> visible) {
    super("ROW VERSIONS", SqlKind.OTHER);
    this.visible = visible;
  }

  /** The item that defines some of {@link #NAMES}. */
  public static SqlNode of(SqlNode rows, Set<String> visible) {
    return new RowVersions(visible).createCall(rows.getParserPosition(), rows);
  }

  /** Whether a name means a version. */
  public boolean defines(String name) {
    return visible.contains(name);
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    call.operand(0).unparse(writer, leftPrecedence, rightPrecedence);
  }
}

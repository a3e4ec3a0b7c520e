package io.phenixdb.planner.syntax;

import io.phenixdb.parser.expression.MergedAlias;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * The joins that follow a comma in FROM. The parser nests {@code a, b JOIN c} from the left, but it
 * means {@code a, (b JOIN c)}.
 *
 * @param steps joins from left to right, each perhaps with a {@link MergedAlias}
 */
public record JoinsAfterComma(SqlJoin comma, List<SqlCall> steps) {
  /** Those up to an item of FROM; null unless it is a join behind a comma. */
  public static @Nullable JoinsAfterComma of(SqlNode item) {
    List<SqlCall> steps = new ArrayList<>();
    for (SqlNode node = item;
        MergedAlias.join(node) instanceof SqlJoin join;
        node = join.getLeft()) {
      if (join.getJoinType() == JoinType.COMMA) {
        return steps.isEmpty() ? null : new JoinsAfterComma(join, steps.reversed());
      }
      steps.add((SqlCall) node);
    }
    return null;
  }

  /** Whether the result of the last join depends on which items are its left side. */
  public boolean groupingMatters() {
    SqlJoin last = (SqlJoin) MergedAlias.join(steps.getLast());
    return last.isNatural()
        || last.getCondition() instanceof SqlNodeList
        || last.getJoinType().generatesNullsOnLeft();
  }
}

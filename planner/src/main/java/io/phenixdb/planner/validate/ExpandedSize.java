package io.phenixdb.planner.validate;

import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the size that a query has once Calcite has expanded it. NULLIF, COALESCE, GREATEST, LEAST
 * and BETWEEN repeat their operands, so each level of nesting multiplies the size. O(nodes).
 */
final class ExpandedSize {
  private static final long NODES = 100_000;
  private static final long NODES_PER_WRITTEN = 50;

  private final Map<SqlNode, Double> sizes = new IdentityHashMap<>();
  private long written;

  private ExpandedSize() {}

  /** Raises 54001 for a query that would grow beyond the limit. */
  static void check(SqlNode query) {
    ExpandedSize counted = new ExpandedSize();
    double size = counted.of(query);
    long limit = NODES + NODES_PER_WRITTEN * counted.written;
    if (size > limit) {
      throw StatementErrors.at(
          query,
          SqlState.STATEMENT_TOO_COMPLEX,
          "nested function calls expand the statement beyond the limit of "
              + limit
              + " expressions",
          "give one COALESCE or GREATEST all values, or compute inner calls in a subquery");
    }
  }

  private double of(@Nullable SqlNode node) {
    written++;
    if (node instanceof SqlNodeList list) {
      return list.stream().mapToDouble(this::of).sum();
    }
    if (!(node instanceof SqlCall call)) {
      return 1;
    }
    Double known = sizes.get(call);
    if (known != null) {
      return known;
    }
    List<SqlNode> operands = call.getOperandList();
    double size = 1;
    for (int i = 0; i < operands.size(); i++) {
      size += copies(call, i, operands.size()) * of(operands.get(i));
    }
    sizes.put(call, size);
    return size;
  }

  private static int copies(SqlCall call, int operand, int count) {
    if (call.getKind() == SqlKind.BETWEEN) {
      return operand == 0 ? 2 : 1;
    }
    return switch (call.getOperator().getName().toUpperCase(Locale.ROOT)) {
      case "NULLIF", "COALESCE", "NVL", "IFNULL" -> operand < count - 1 ? 2 : 1;
      case "GREATEST", "LEAST", "IS DISTINCT FROM", "IS NOT DISTINCT FROM" -> 3;
      default -> 1;
    };
  }
}

package io.phenixdb.planner.rewrite;

import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.syntax.Selects;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/**
 * Conditions of an ASOF JOIN that concern its right side alone: {@code a ASOF JOIN b ... ON b.x >
 * 0} looks for the nearest of the rows of b for which they hold. Stateless.
 */
final class AsofConditions {
  private AsofConditions() {}

  /** Moves such conditions into the right side. */
  static void resolve(SqlJoin join) {
    boolean asof = join.getJoinType() == JoinType.ASOF || join.getJoinType() == JoinType.LEFT_ASOF;
    SqlNode condition = join.getCondition();
    String alias = alias(join.getRight());
    if (!asof || condition == null) {
      return;
    }
    List<SqlNode> ofRight = new ArrayList<>();
    List<SqlNode> ofBoth = new ArrayList<>();
    for (SqlNode conjunct : conjuncts(condition)) {
      (alias != null && concernsOnly(alias, conjunct) ? ofRight : ofBoth).add(conjunct);
    }
    ofBoth.forEach(AsofConditions::requireNoSubquery);
    if (alias != null && !ofRight.isEmpty()) {
      join.setRight(filtered(join.getRight(), alias, and(ofRight)));
      join.setOperand(5, and(ofBoth));
    }
  }

  private static void requireNoSubquery(SqlNode condition) {
    condition.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlCall call) {
            if (call.isA(SqlKind.QUERY)) {
              throw StatementErrors.unsupported(
                  call,
                  "a subquery in the condition of an ASOF JOIN is not supported",
                  "make it a column of one of the two sides");
            }
            return super.visit(call);
          }
        });
  }

  private static @Nullable String alias(SqlNode table) {
    if (table.getKind() == SqlKind.AS) {
      return ((SqlIdentifier) ((SqlCall) table).operand(1)).getSimple();
    }
    return table instanceof SqlIdentifier name ? name.names.getLast() : null;
  }

  private static List<SqlNode> conjuncts(SqlNode condition) {
    if (condition.getKind() != SqlKind.AND) {
      return List.of(condition);
    }
    List<SqlNode> all = new ArrayList<>();
    ((SqlCall) condition).getOperandList().forEach(part -> all.addAll(conjuncts(part)));
    return all;
  }

  /** Whether a condition names columns, and all of them with one table's name. */
  private static boolean concernsOnly(String alias, SqlNode condition) {
    int[] columns = new int[2];
    condition.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlIdentifier name) {
            int size = name.names.size();
            boolean fits = size > 1 && name.names.get(size - 2).equals(alias);
            columns[fits ? 0 : 1]++;
            return null;
          }
        });
    return columns[0] > 0 && columns[1] == 0;
  }

  private static SqlNode and(List<SqlNode> conditions) {
    SqlNode all = SqlLiteral.createBoolean(true, SqlParserPos.ZERO);
    for (int i = 0; i < conditions.size(); i++) {
      SqlNode next = conditions.get(i);
      all = i == 0 ? next : SqlStdOperatorTable.AND.createCall(next.getParserPosition(), all, next);
    }
    return all;
  }

  private static SqlNode filtered(SqlNode table, String alias, SqlNode condition) {
    SqlParserPos position = table.getParserPosition();
    SqlSelect rows = Selects.all(table);
    rows.setWhere(condition);
    return SqlStdOperatorTable.AS.createCall(position, rows, new SqlIdentifier(alias, position));
  }
}

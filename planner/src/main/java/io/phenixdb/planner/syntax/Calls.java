package io.phenixdb.planner.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/** Searches the calls of a syntax tree. Stateless. */
public final class Calls {
  private Calls() {}

  /** All calls in a tree, outer ones first. */
  public static List<SqlCall> in(SqlNode tree) {
    List<SqlCall> calls = new ArrayList<>();
    tree.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlCall call) {
            calls.add(call);
            return super.visit(call);
          }
        });
    return calls;
  }

  /** Whether a tree has a call that satisfies a condition. */
  public static boolean anyIn(SqlNode tree, Predicate<SqlCall> condition) {
    return in(tree).stream().anyMatch(condition);
  }
}

package io.phenixdb.planner.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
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

  /** The nodes of a type in a tree, each before its children. */
  public static <T extends SqlNode> List<T> within(SqlNode root, Class<T> type) {
    List<T> found = new ArrayList<>();
    if (type.isInstance(root)) {
      found.add(type.cast(root));
    }
    List<? extends @Nullable SqlNode> children =
        switch (root) {
          // The name of an argument is no column.
          case SqlCall call when call.getKind() == SqlKind.ARGUMENT_ASSIGNMENT ->
              call.getOperandList().subList(0, 1);
          case SqlCall call -> call.getOperandList();
          case SqlNodeList list -> list;
          default -> List.of();
        };
    for (SqlNode child : children) {
      if (child != null) {
        found.addAll(within(child, type));
      }
    }
    return found;
  }
}

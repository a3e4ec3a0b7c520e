package io.phenixdb.planner.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/** Searches and replaces the nodes of a syntax tree. Stateless. */
public final class Calls {
  private Calls() {}

  /** All calls in a tree, outer ones first. */
  public static List<SqlCall> in(SqlNode tree) {
    return find(tree, SqlCall.class, _ -> true);
  }

  /** All identifiers in a tree, in order. */
  public static List<SqlIdentifier> names(SqlNode tree) {
    return find(tree, SqlIdentifier.class, _ -> true);
  }

  /** The nodes of a type that are not inside a subquery. */
  public static <T extends SqlNode> List<T> outsideQueries(SqlNode tree, Class<T> type) {
    return find(tree, type, call -> !call.isA(SqlKind.QUERY));
  }

  /**
   * The nodes of a type in the expressions of a tree, outer ones first. Only some calls are
   * entered.
   */
  public static <T extends SqlNode> List<T> find(
      SqlNode tree, Class<T> type, Predicate<SqlCall> entered) {
    List<T> found = new ArrayList<>();
    tree.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          private @Nullable Void add(SqlNode node) {
            if (type.isInstance(node)) {
              found.add(type.cast(node));
            }
            return null;
          }

          @Override
          public @Nullable Void visit(SqlCall call) {
            add(call);
            return entered.test(call) ? super.visit(call) : null;
          }

          @Override
          public @Nullable Void visit(SqlIdentifier name) {
            return add(name);
          }

          @Override
          public @Nullable Void visit(SqlLiteral literal) {
            return add(literal);
          }

          @Override
          public @Nullable Void visit(SqlDynamicParam parameter) {
            return add(parameter);
          }
        });
    return found;
  }

  /** A tree with each identifier replaced. */
  public static SqlNode withNames(SqlNode tree, Function<SqlIdentifier, SqlNode> replacement) {
    SqlShuttle names =
        new SqlShuttle() {
          @Override
          public SqlNode visit(SqlIdentifier name) {
            return replacement.apply(name);
          }
        };
    return Objects.requireNonNull(tree.accept(names));
  }

  /**
   * A tree in which each call that holds a table function is replaced; the same tree if there is
   * none.
   */
  public static SqlNode withFunctions(
      SqlNode tree,
      Function<SqlCall, @Nullable SqlCall> functionOf,
      Function<SqlCall, SqlNode> replacement) {
    SqlShuttle calls =
        new SqlShuttle() {
          @Override
          public @Nullable SqlNode visit(SqlCall call) {
            SqlCall function = functionOf.apply(call);
            return function == null ? super.visit(call) : replacement.apply(function);
          }
        };
    return anyIn(tree, call -> functionOf.apply(call) != null)
        ? Objects.requireNonNull(tree.accept(calls))
        : tree;
  }

  /** Drops a table's own name before its columns, so that a text survives a renaming. */
  public static SqlNode unqualified(SqlNode tree, String table) {
    return withNames(
        tree,
        id -> id.names.size() == 2 && id.names.getFirst().equals(table) ? id.getComponent(1) : id);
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

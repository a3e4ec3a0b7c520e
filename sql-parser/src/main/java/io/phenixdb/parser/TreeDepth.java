package io.phenixdb.parser;

import io.phenixdb.parser.error.ParseError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the depth of a syntax tree, so that those who walk it by recursion need not. O(nodes), no
 * recursion.
 */
final class TreeDepth {

  /** The deepest tree. */
  static final int MAX_DEPTH = 1_000;

  /** The operand of a simple CASE stands in the tree once for each WHEN. */
  private static final long MAX_NODES = 4 * StatementScanner.MAX_TOKENS;

  private record Entry(SqlNode node, int depth) {}

  private TreeDepth() {}

  static SqlNode check(SqlNode root) {
    depth(root);
    return root;
  }

  /** The depth of a tree; 54001 for one that is too deep. */
  static int depth(SqlNode root) {
    int deepest = 0;
    long nodes = 0;
    Deque<Entry> pending = new ArrayDeque<>();
    pending.push(new Entry(root, 1));
    while (!pending.isEmpty()) {
      Entry entry = pending.pop();
      deepest = Math.max(deepest, entry.depth());
      if (++nodes > MAX_NODES) {
        throw ParseError.of(
            ParseError.TOO_COMPLEX,
            ParseError.Place.of(root.getParserPosition()),
            "the statement's tree has more than " + MAX_NODES + " nodes",
            "nest fewer CASE expressions in the operand of another");
      }
      if (entry.depth() > MAX_DEPTH) {
        throw ParseError.of(
            ParseError.TOO_COMPLEX,
            ParseError.Place.of(entry.node().getParserPosition()),
            "the statement's tree is deeper than " + MAX_DEPTH + " levels",
            "join fewer tables or operators in one chain");
      }
      for (SqlNode child : children(entry.node())) {
        if (child instanceof SqlLiteral && entry.depth() < MAX_DEPTH) {
          deepest = Math.max(deepest, entry.depth() + 1); // VALUES may have millions of them.
        } else if (child != null) {
          pending.push(new Entry(child, entry.depth() + 1));
        }
      }
    }
    return deepest;
  }

  private static List<? extends @Nullable SqlNode> children(SqlNode node) {
    return switch (node) {
      case SqlCall call -> call.getOperandList();
      case SqlNodeList list -> list.getList();
      default -> List.of();
    };
  }
}

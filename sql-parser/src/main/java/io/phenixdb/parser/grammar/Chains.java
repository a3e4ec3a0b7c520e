package io.phenixdb.parser.grammar;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.error.ParseError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.parser.SqlParserUtil;
import org.apache.calcite.sql.parser.SqlParserUtil.ToTreeListItem;
import org.jspecify.annotations.Nullable;

/**
 * Turns the flat list of operands and operators of an expression or query into a tree.
 *
 * <p>Calcite's own way is quadratic and gives a tree as deep as the list is long. Tools write
 * conditions of thousands of terms: here a long list is cut at its ORs and ANDs first and those
 * trees are joined in balance, so that its depth is logarithmic. The pieces between are bounded.
 * Runs of UNION are balanced too, and so are chains that parentheses nest level by level.
 */
final class Chains {

  /** The most operators of a piece without AND and OR. */
  static final int MAX_OPERATORS = 500;

  /** Lists up to this length stay as Calcite makes them. */
  private static final int BALANCED_FROM = 100;

  /** The longest spine of one associative operator that stays as it is written. */
  private static final int MAX_SPINE = 64;

  private Chains() {}

  static SqlNode toTree(List<@Nullable Object> list) {
    if (list.size() <= BALANCED_FROM) {
      return rebalanced(SqlParserUtil.toTree(list));
    }
    return isUnionsAndDifferences(list) ? setOperations(list) : join(list, SqlStdOperatorTable.OR);
  }

  /** A tree of logarithmic depth in the place of one with a long spine of AND, OR or UNION. */
  private static SqlNode rebalanced(SqlNode tree) {
    if (!(tree instanceof SqlCall call)
        || !(call.getKind() == SqlKind.AND
            || call.getKind() == SqlKind.OR
            || call.getKind() == SqlKind.UNION)
        || (spine(call, 0) <= MAX_SPINE && spine(call, 1) <= MAX_SPINE)) {
      return tree;
    }
    List<SqlNode> operands = new ArrayList<>();
    Deque<SqlNode> pending = new ArrayDeque<>(List.of(tree));
    while (!pending.isEmpty()) {
      SqlNode next = pending.pop();
      if (next instanceof SqlCall inner && inner.getOperator().equals(call.getOperator())) {
        inner.getOperandList().reversed().forEach(pending::push);
      } else {
        operands.add(next);
      }
    }
    return balancedBeforeLast(operands, call.getOperator());
  }

  /** How many calls of the same operator follow each other on the left (0) or the right (1). */
  private static int spine(SqlCall call, int side) {
    int length = 0;
    for (SqlNode node = call;
        node instanceof SqlCall inner && inner.getOperator().equals(call.getOperator());
        node = inner.operand(side)) {
      length++;
    }
    return length;
  }

  /** Whether a list has only UNION and EXCEPT, which share one precedence. */
  private static boolean isUnionsAndDifferences(List<@Nullable Object> list) {
    return list.stream()
        .allMatch(element ->
            !(element instanceof ToTreeListItem item)
                || item.getOperator().getKind() == SqlKind.UNION
                || item.getOperator().getKind() == SqlKind.EXCEPT);
  }

  /** Combines queries from the left. Each run of one kind of UNION is balanced. */
  private static SqlNode setOperations(List<@Nullable Object> list) {
    SqlNode tree = (SqlNode) requireNonNull(list.getFirst());
    int at = 1;
    while (at < list.size()) {
      SqlOperator operator = operatorAt(list, at);
      List<SqlNode> run = new ArrayList<>(List.of(tree));
      do {
        run.add((SqlNode) requireNonNull(list.get(at + 1)));
        at += 2;
      } while (at < list.size()
          && operator.getKind() == SqlKind.UNION
          && operatorAt(list, at).equals(operator));
      tree = balancedBeforeLast(run, operator);
    }
    return tree;
  }

  private static SqlOperator operatorAt(List<@Nullable Object> list, int index) {
    return ((ToTreeListItem) requireNonNull(list.get(index))).getOperator();
  }

  /** The last operand stays at the top, where a recursive query has its step. */
  private static SqlNode balancedBeforeLast(List<SqlNode> operands, SqlOperator operator) {
    return balanced(
        List.of(balanced(operands.subList(0, operands.size() - 1), operator), operands.getLast()),
        operator);
  }

  private static SqlNode join(List<@Nullable Object> list, SqlOperator operator) {
    List<SqlNode> trees = new ArrayList<>();
    int start = 0;
    int openBetweens = 0;
    for (int i = 0; i < list.size(); i++) {
      if (!(list.get(i) instanceof ToTreeListItem item)) {
        continue;
      }
      SqlOperator found = item.getOperator();
      if (found.getKind() == SqlKind.BETWEEN) {
        openBetweens++; // the next AND is its own
      } else if (found.getKind() == SqlKind.AND && openBetweens > 0) {
        openBetweens--;
      } else if (found.getKind() == operator.getKind() && openBetweens == 0) {
        trees.add(piece(list.subList(start, i), operator));
        start = i + 1;
      }
    }
    trees.add(piece(list.subList(start, list.size()), operator));
    return balanced(trees, operator);
  }

  private static SqlNode piece(List<@Nullable Object> list, SqlOperator cutAt) {
    if (cutAt.getKind() == SqlKind.OR) {
      return join(list, SqlStdOperatorTable.AND);
    }
    long operators = list.stream().filter(ToTreeListItem.class::isInstance).count();
    if (operators > MAX_OPERATORS) {
      throw ParseError.of(
          ParseError.TOO_COMPLEX,
          ParseError.Place.of(position(list)),
          "an expression or query chains more than " + MAX_OPERATORS + " operators",
          "use parentheses, IN (...) or VALUES");
    }
    return SqlParserUtil.toTree(new ArrayList<>(list));
  }

  private static SqlParserPos position(List<@Nullable Object> list) {
    for (Object element : list) {
      if (element instanceof SqlNode node) {
        return node.getParserPosition();
      }
    }
    return SqlParserPos.ZERO;
  }

  private static SqlNode balanced(List<SqlNode> trees, SqlOperator operator) {
    if (trees.size() == 1) {
      return trees.getFirst();
    }
    int middle = (trees.size() + 1) / 2;
    SqlNode left = balanced(trees.subList(0, middle), operator);
    SqlNode right = balanced(trees.subList(middle, trees.size()), operator);
    SqlParserPos position = left.getParserPosition().plus(right.getParserPosition());
    return operator.createCall(position, left, right);
  }
}

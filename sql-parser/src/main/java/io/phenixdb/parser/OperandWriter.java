package io.phenixdb.parser;

import io.phenixdb.parser.expression.CollateOperator;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWriterConfig;
import org.apache.calcite.sql.pretty.SqlPrettyWriter;
import org.jspecify.annotations.Nullable;

/**
 * A writer that adds the parentheses that Calcite omits: around a subquery in an argument or a
 * branch of CASE, and around operands of the operators that have a syntax of their own. Used for
 * one text.
 */
final class OperandWriter extends SqlPrettyWriter {
  private final StringBuilder text;

  /** The calls that are being written, the innermost first. */
  private final Deque<SqlCall> calls = new ArrayDeque<>();

  /** The length of the text after the last parenthesis that was opened for one operand. */
  private int enclosedAt = -1;

  OperandWriter(SqlWriterConfig config, StringBuilder text) {
    super(config, text);
    this.text = text;
  }

  @Override
  protected Frame startList(FrameType type, @Nullable String keyword, String open, String close) {
    Frame frame = super.startList(type, keyword, open, close);
    enclosedAt = open.equals("(") && type != FrameTypeEnum.FUN_CALL ? text.length() : -1;
    return frame;
  }

  /** Runs the writing of a call, within parentheses if it needs them and has none yet. */
  void write(SqlCall call, Runnable writing) {
    Frame parentheses =
        enclosedAt == text.length() || !needsParentheses(call)
            ? null
            : startList(
                call.isA(SqlKind.QUERY) ? FrameTypeEnum.SUB_QUERY : FrameTypeEnum.PARENTHESES,
                "(",
                ")");
    enclosedAt = -1;
    calls.push(call);
    writing.run();
    calls.pop();
    if (parentheses != null) {
      endList(parentheses);
    }
  }

  /** Takes a copy, whose operands are other nodes, for the call that is being written. */
  void continueWith(SqlCall copy) {
    calls.pop();
    calls.push(copy);
  }

  private boolean needsParentheses(SqlCall call) {
    if (call.isA(SqlKind.QUERY)) {
      return call.getKind() != SqlKind.EXPLICIT_TABLE && isOperand(call);
    }
    if (!(calls.peek() instanceof SqlCall outer)) {
      return false;
    }
    return switch (outer.getKind()) {
      case BETWEEN -> isPredicate(call);
      case LIKE, SIMILAR ->
          isAt(outer, 2, call) && (isOperation(call) || call.getKind() == SqlKind.DOT);
      case ITEM -> isAt(outer, 0, call) && isOperation(call);
      case POSITION ->
          isAt(outer, 0, call) && isOperation(call) && !call.getOperator().getName().equals("||");
      case PLUS, MINUS -> call.getKind() == SqlKind.EXISTS;
      default -> false;
    };
  }

  private static boolean isPredicate(SqlCall call) {
    return call.isA(Set.of(SqlKind.BETWEEN, SqlKind.LIKE, SqlKind.SIMILAR));
  }

  private static boolean isOperation(SqlCall call) {
    return isPredicate(call)
        || call.getOperator() instanceof CollateOperator
        || switch (call.getOperator().getSyntax()) {
          case BINARY, PREFIX, POSTFIX -> true;
          default -> false;
        };
  }

  @SuppressWarnings("ReferenceEquality") // It asks where this very node stands.
  private static boolean isAt(SqlCall outer, int position, SqlCall operand) {
    return position < outer.operandCount() && outer.operand(position) == operand;
  }

  @SuppressWarnings("ReferenceEquality") // As above.
  private boolean isOperand(SqlCall query) {
    return switch (calls.peek()) {
      case SqlSelect select -> select.getFrom() != query;
      case SqlOrderBy ordered when inQuery() -> ordered.query != query;
      case SqlCall lateral when lateral.getKind() == SqlKind.LATERAL -> false;
      case null, default -> !inQuery();
    };
  }
}

package io.phenixdb.parser;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWriterConfig;
import org.apache.calcite.sql.pretty.SqlPrettyWriter;
import org.jspecify.annotations.Nullable;

/**
 * A writer that puts each subquery of an expression in parentheses. Calcite does that by
 * precedence, so it omits them in arguments and in the branches of CASE. Used for one text.
 */
final class SubqueryWriter extends SqlPrettyWriter {
  private final StringBuilder text;

  /** The calls that are being written, the innermost first. */
  private final Deque<SqlCall> calls = new ArrayDeque<>();

  /** The length of the text after the last parenthesis that was opened for one operand. */
  private int enclosedAt = -1;

  SubqueryWriter(SqlWriterConfig config, StringBuilder text) {
    super(config, text);
    this.text = text;
  }

  @Override
  protected Frame startList(FrameType type, @Nullable String keyword, String open, String close) {
    Frame frame = super.startList(type, keyword, open, close);
    enclosedAt = open.equals("(") && type != FrameTypeEnum.FUN_CALL ? text.length() : -1;
    return frame;
  }

  /** Runs the writing of a call, within parentheses if it is a subquery that has none yet. */
  void write(SqlCall call, Runnable writing) {
    Frame parentheses =
        call.isA(SqlKind.QUERY)
                && call.getKind() != SqlKind.EXPLICIT_TABLE
                && enclosedAt != text.length()
                && isOperand(call)
            ? startList(FrameTypeEnum.SUB_QUERY, "(", ")")
            : null;
    enclosedAt = -1;
    calls.push(call);
    writing.run();
    calls.pop();
    if (parentheses != null) {
      endList(parentheses);
    }
  }

  @SuppressWarnings("ReferenceEquality") // It asks where this very node stands.
  private boolean isOperand(SqlCall query) {
    return switch (calls.peek()) {
      case SqlSelect select -> select.getFrom() != query;
      case SqlOrderBy ordered when inQuery() -> ordered.query != query;
      case SqlCall lateral when lateral.getKind() == SqlKind.LATERAL -> false;
      case null, default -> !inQuery();
    };
  }
}

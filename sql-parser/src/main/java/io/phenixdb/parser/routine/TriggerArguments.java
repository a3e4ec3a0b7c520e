package io.phenixdb.parser.routine;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.text.SqlTokens;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Lets the positions in TG_ARGV count from 0, although those of arrays count from 1. Used once. */
final class TriggerArguments {
  private static final String NAME = "tg_argv";
  private static final List<String> GIVING_POSITIONS =
      List.of("array_lower", "array_upper", "array_position");

  /** An assignment of the whole array, or a declaration with it. */
  private static final Pattern COPY =
      Pattern.compile(
          "(?i)\\b(\\w++)(?:\\s++(?:constant\\s++)?(?:text|varchar)\\s*+\\[])?\\s*+(?::=|=|default)\\s*+tg_argv\\s*+;");

  private final String body;
  private final StringBuilder shifted = new StringBuilder();
  private int copied;

  /** The kinds of the parentheses and brackets that are open. */
  private final Deque<Group> open = new ArrayDeque<>();

  private enum Group {
    SUBSCRIPT,
    POSITION_CALL,
    OTHER
  }

  private TriggerArguments(String body) {
    this.body = body;
  }

  /** A body that adds 1 to each subscript, and subtracts 1 from each position that it gets. */
  static String shifted(String body) {
    TriggerArguments arguments = new TriggerArguments(body);
    for (SqlTokens token = new SqlTokens(body); token.next(); ) {
      arguments.read(token);
    }
    arguments.insert(body.length(), "");
    requireNoIndexedCopy(body);
    return arguments.shifted.toString();
  }

  /** A copy counts from 1, so a constant subscript would silently find another argument. */
  private static void requireNoIndexedCopy(String body) {
    for (Matcher copy = COPY.matcher(body); copy.find(); ) {
      String name = copy.group(1);
      if (Pattern.compile("(?i)\\b" + name + "\\s*\\[\\s*\\d").matcher(body).find()) {
        throw ParseError.unsupported(
            SqlParserPos.ZERO,
            "subscripts of " + name + ", a copy of TG_ARGV, are not supported",
            "subscript TG_ARGV itself");
      }
    }
  }

  private void read(SqlTokens token) {
    if (token.is(NAME) && after(token).is('[') && token.nextSignificant()) {
      open.push(Group.SUBSCRIPT);
      shiftBound(token);
    } else if (token.is("generate_subscripts") && isCallOnArguments(token)) {
      // Its last argument, the dimension 1, stays and completes the upper bound.
      insert(token.start(), "generate_series(0, tg_nargs -");
      for (int skipped = 0; skipped < 3; skipped++) {
        var _ = token.nextSignificant();
      }
      copied = token.end();
      open.push(Group.OTHER);
    } else if (GIVING_POSITIONS.stream().anyMatch(token::is) && isCallOnArguments(token)) {
      insert(token.start(), "(");
      var _ = token.nextSignificant();
      open.push(Group.POSITION_CALL);
    } else if (token.is('(') || token.is('[')) {
      open.push(Group.OTHER);
    } else if ((token.is(')') || token.is(']')) && open.poll() == Group.POSITION_CALL) {
      insert(token.end(), " - 1)");
    } else if (token.is(':')
        && open.peek() == Group.SUBSCRIPT
        && body.charAt(token.start() - 1) != ':') {
      shiftBound(token);
    }
  }

  private boolean isCallOnArguments(SqlTokens function) {
    SqlTokens first = after(after(function));
    return after(function).is('(')
        && first.is(NAME)
        && after(first).is(',')
        && !body.startsWith(".", function.start() - 1);
  }

  private void shiftBound(SqlTokens before) {
    if (!after(before).is(':') && !after(before).is(']')) {
      insert(before.end(), "1 + ");
    }
  }

  /** The next significant token; the same one at the end of the text. */
  private static SqlTokens after(SqlTokens token) {
    SqlTokens ahead = token.copy();
    return ahead.nextSignificant() ? ahead : token;
  }

  private void insert(int offset, String text) {
    shifted.append(body, copied, offset).append(text);
    copied = offset;
  }
}

package io.phenixdb.executor.function.text;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.storage.batch.ColumnBuilder;
import org.jspecify.annotations.Nullable;

/** Functions from text to an array of texts. */
final class SplitFunctions {
  private SplitFunctions() {}

  private static Pattern pattern(Arguments args, int row) {
    return PatternFunctions.regex(args.string(1, row), args.count() > 2 ? args.string(2, row) : "");
  }

  static void match(Arguments args, int row, ColumnBuilder out) {
    Matcher matcher = pattern(args, row).matcher(args.watched(args.string(0, row)));
    if (!matcher.find()) {
      out.appendNull();
      return;
    }
    appendGroups(matcher, out);
  }

  static void matches(Arguments args, int row, ColumnBuilder out) {
    Matcher matcher = pattern(args, row).matcher(args.watched(args.string(0, row)));
    boolean all = args.count() > 2 && args.string(2, row).contains("g");
    while (matcher.find()) {
      appendGroups(matcher, out.elements());
      if (!all) {
        break;
      }
    }
    out.endArray();
  }

  /** The groups of a match, or the whole match where the pattern has none, as one array. */
  private static void appendGroups(Matcher matcher, ColumnBuilder out) {
    for (int group = Math.min(1, matcher.groupCount()); group <= matcher.groupCount(); group++) {
      append(out, matcher.group(group));
    }
    out.endArray();
  }

  static void splitByPattern(Arguments args, int row, ColumnBuilder out) {
    String text = args.string(0, row);
    Matcher matcher = pattern(args, row).matcher(args.watched(text));
    int start = 0;
    while (matcher.find()) {
      // A match of nothing splits between characters, not before the first or behind the last.
      boolean empty = matcher.end() == matcher.start();
      if (!empty || (matcher.start() > start && matcher.start() < text.length())) {
        append(out, text.substring(start, matcher.start()));
        start = matcher.end();
      }
    }
    append(out, text.substring(start));
    out.endArray();
  }

  static void split(Arguments args, int row, ColumnBuilder out) {
    if (args.isNull(0, row)) {
      out.appendNull();
      return;
    }
    String text = args.string(0, row);
    String nullText = args.count() > 2 && !args.isNull(2, row) ? args.string(2, row) : null;
    if (args.isNull(1, row)) {
      text.codePoints().forEach(c -> appendPart(out, Character.toString(c), nullText));
    } else if (!text.isEmpty()) {
      String delimiter = args.string(1, row);
      int start = 0;
      int end = delimiter.isEmpty() ? -1 : text.indexOf(delimiter);
      while (end >= 0) {
        appendPart(out, text.substring(start, end), nullText);
        start = end + delimiter.length();
        end = text.indexOf(delimiter, start);
      }
      appendPart(out, text.substring(start), nullText);
    }
    out.endArray();
  }

  private static void appendPart(ColumnBuilder out, String part, @Nullable String nullText) {
    append(out, part.equals(nullText) ? null : part);
  }

  private static void append(ColumnBuilder out, @Nullable String element) {
    if (element == null) {
      out.elements().appendNull();
    } else {
      out.elements().appendString(element);
    }
  }
}

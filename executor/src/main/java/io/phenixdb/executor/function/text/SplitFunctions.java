package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import org.jspecify.annotations.Nullable;

/** Functions from text to an array of texts. */
final class SplitFunctions {
  private SplitFunctions() {}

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
    out.elements().appendStringOrNull(part.equals(nullText) ? null : part);
  }
}

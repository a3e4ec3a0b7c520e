package io.phenixdb.executor.function.text;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Functions that find and replace the matches of a regular expression, from a start and the n-th of
 * them. Positions count characters from 1.
 */
final class RegexpFunctions {
  private RegexpFunctions() {}

  /** A call's text, pattern and start; the pattern stays compiled while it is the same. */
  private static final class Search {
    private final Arguments args;
    private final int flags;
    private @Nullable Pattern pattern;
    private String patternText = "";
    private String patternFlags = "";

    /**
     * A search.
     *
     * @param flags the argument that holds them, where there are as many
     */
    Search(Arguments args, int flags) {
      this.args = args;
      this.flags = flags;
    }

    /** A whole argument, or what stands for it. */
    long number(int argument, int row, long otherwise, String name, int least) {
      long value = args.count() > argument ? args.longAt(argument, row) : otherwise;
      if (value < least) {
        throw Errors.invalidArgument(name + " " + value + " must be at least " + least);
      }
      return value;
    }

    String flags(int row) {
      return args.count() > flags ? args.string(flags, row) : "";
    }

    Matcher matcher(int row) {
      String wanted = args.string(1, row);
      String wantedFlags = flags(row);
      Pattern current = pattern;
      if (current == null || !wanted.equals(patternText) || !wantedFlags.equals(patternFlags)) {
        current = PatternFunctions.regex(wanted, wantedFlags);
        pattern = current;
        patternText = wanted;
        patternFlags = wantedFlags;
      }
      return current.matcher(args.watched(args.string(0, row)));
    }

    /** Moves a matcher to its n-th match from a character on; false where there is none. */
    boolean find(Matcher matcher, int row, long start, long occurrence) {
      String text = args.string(0, row);
      if (start > text.codePointCount(0, text.length()) + 1L
          || !matcher.find(text.offsetByCodePoints(0, (int) start - 1))) {
        return false;
      }
      for (long i = 1; i < occurrence; i++) {
        if (!matcher.find()) {
          return false;
        }
      }
      return true;
    }
  }

  /** Arguments: text, pattern, start, occurrence, flags, group. */
  static RowFunction part(Arguments args) {
    Search search = new Search(args, 4);
    return (row, out) -> {
      long start = search.number(2, row, 1, "start", 1);
      long occurrence = search.number(3, row, 1, "occurrence", 1);
      long group = search.number(5, row, 0, "group", 0);
      Matcher matcher = search.matcher(row);
      String found =
          search.find(matcher, row, start, occurrence) && group <= matcher.groupCount()
              ? matcher.group((int) group)
              : null;
      if (found == null) {
        out.appendNull();
      } else {
        out.appendString(found);
      }
    };
  }

  /** Arguments: text, pattern, start, occurrence, 1 for the end, flags, group. */
  static RowFunction position(Arguments args) {
    Search search = new Search(args, 5);
    return (row, out) -> {
      long start = search.number(2, row, 1, "start", 1);
      long occurrence = search.number(3, row, 1, "occurrence", 1);
      boolean end = search.number(4, row, 0, "the end option", 0) != 0;
      long group = search.number(6, row, 0, "group", 0);
      Matcher matcher = search.matcher(row);
      int found = -1;
      if (search.find(matcher, row, start, occurrence) && group <= matcher.groupCount()) {
        found = end ? matcher.end((int) group) : matcher.start((int) group);
      }
      out.appendLong(found < 0 ? 0 : args.string(0, row).codePointCount(0, found) + 1L);
    };
  }

  /** Arguments: text, pattern, start, flags. */
  static RowFunction count(Arguments args) {
    Search search = new Search(args, 3);
    return (row, out) -> {
      Matcher matcher = search.matcher(row);
      long count = 0;
      if (search.find(matcher, row, search.number(2, row, 1, "start", 1), 1)) {
        do {
          count++;
        } while (matcher.find());
      }
      out.appendLong(count);
    };
  }

  /** Arguments: text, pattern, replacement, then flags, or start, occurrence (0 for all), flags. */
  static RowFunction replace(Arguments args) {
    boolean placed = args.count() > 3 && !args.type(3).isCharacter();
    Search search = new Search(args, placed ? 5 : 3);
    return (row, out) -> {
      long start = placed ? search.number(3, row, 1, "start", 1) : 1;
      long first = search.flags(row).indexOf('g') >= 0 ? 0 : 1;
      long occurrence = placed ? search.number(4, row, first, "occurrence", 0) : first;
      Matcher matcher = search.matcher(row);
      String replacement = javaReplacement(args.string(2, row));
      StringBuilder text = new StringBuilder();
      try {
        boolean found = search.find(matcher, row, start, Math.max(1, occurrence));
        while (found) {
          matcher.appendReplacement(text, replacement);
          found = occurrence == 0 && matcher.find();
        }
        matcher.appendTail(text);
      } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
        throw new DatabaseException(
            SqlState.INVALID_REGULAR_EXPRESSION,
            "the replacement '" + args.string(2, row) + "' refers to a group that is not there",
            e);
      }
      out.appendString(text.toString());
    };
  }

  /** {@code \1} and {@code \&} as Java's {@code $1} and {@code $0}; everything else literal. */
  private static String javaReplacement(String replacement) {
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < replacement.length(); i++) {
      char c = replacement.charAt(i);
      if (c == '\\' && i + 1 < replacement.length()) {
        char next = replacement.charAt(++i);
        if (next >= '0' && next <= '9') {
          out.append('$').append(next);
        } else if (next == '&') {
          out.append("$0");
        } else {
          out.append(Matcher.quoteReplacement(Character.toString(next)));
        }
      } else if (c == '$' && i + 1 < replacement.length() && isDigit(replacement.charAt(i + 1))) {
        out.append('$');
      } else {
        out.append(Matcher.quoteReplacement(Character.toString(c)));
      }
    }
    return out.toString();
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }
}

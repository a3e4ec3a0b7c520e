package io.phenixdb.executor.function.regex;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.Preparation;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import java.util.Objects;

/**
 * The REGEXP_* functions of one batch. The first argument is the text and the second the pattern.
 * Positions count characters from 1.
 */
public final class RegexpFunctions {
  private final Arguments args;

  /** Compiles patterns with some flag letters. */
  private record Flags(String letters) implements Preparation.OfText<Regex> {
    @Override
    public Regex read(String pattern) {
      return Regex.compile(pattern, letters);
    }
  }

  /** The functions over the arguments of a batch. */
  public RegexpFunctions(Arguments args) {
    this.args = args;
  }

  /** Further argument: flags. The blanks that pad a CHAR belong to the text. */
  public void like(int row, ColumnBuilder out) {
    out.appendLong(search(args.filledString(0, row), row, flags(2, row), false).next() ? 1 : 0);
  }

  /** Further arguments: start, occurrence, flags, group. */
  public void substring(int row, ColumnBuilder out) {
    int start = number(2, row, 1, "start", 1);
    int occurrence = number(3, row, 1, "occurrence", 1);
    int group = number(5, row, 0, "group", 0);
    RegexSearch search = search(row, flags(4, row));
    out.appendStringOrNull(
        search.find(start, occurrence) ? search.group(subexpression(search, group)) : null);
  }

  /** Further arguments: start, occurrence, 1 for the end of the match, flags, group. */
  public void position(int row, ColumnBuilder out) {
    int start = number(2, row, 1, "start", 1);
    int occurrence = number(3, row, 1, "occurrence", 1);
    int end = number(4, row, 0, "the end option", 0);
    if (end > 1) {
      throw Errors.invalidArgument("the end option " + end + " must be 0 or 1");
    }
    RegexSearch search = search(row, flags(5, row));
    int group = subexpression(search, number(6, row, 0, "group", 0));
    int found = -1;
    if (search.find(start, occurrence)) {
      found = end == 1 ? search.end(group) : search.start(group);
    }
    out.appendLong(found < 0 ? 0 : search.text().codePointCount(0, found) + 1L);
  }

  /** In a pattern without groups, the whole match counts as the first one. */
  private static int subexpression(RegexSearch search, int group) {
    return group == 1 && search.groupCount() == 0 ? 0 : group;
  }

  /** Further arguments: start, flags. */
  public void count(int row, ColumnBuilder out) {
    RegexSearch search = search(args.string(0, row), row, flags(3, row), false);
    long count = 0;
    for (boolean found = search.find(number(2, row, 1, "start", 1), 1);
        found;
        found = search.next()) {
      count++;
    }
    out.appendLong(count);
  }

  /** Further arguments: replacement, then flags, or start, occurrence (0 for all) and flags. */
  public void replace(int row, ColumnBuilder out) {
    replace(row, out, false);
  }

  /** Like {@link #replace}, but {@code $1} stands for a group too. */
  public void replaceWithDollars(int row, ColumnBuilder out) {
    replace(row, out, true);
  }

  private void replace(int row, ColumnBuilder out, boolean dollars) {
    boolean placed = args.count() > 3 && !args.type(3).isCharacter();
    String flags = anyFlags(placed ? 5 : 3, row);
    int start = placed ? number(3, row, 1, "start", 1) : 1;
    int first = flags.contains("g") ? 0 : 1;
    int occurrence = placed ? number(4, row, first, "occurrence", 0) : first;
    String replacement = args.string(2, row);
    boolean groups = replacement.indexOf('\\') >= 0 || (dollars && replacement.indexOf('$') >= 0);
    RegexSearch search = search(args.string(0, row), row, flags, groups);
    StringBuilder text = new StringBuilder(search.text().length());
    int copied = 0;
    boolean found = search.find(start, Math.max(1, occurrence));
    while (found) {
      expand(replacement, dollars, search, text.append(search.text(), copied, search.start(0)));
      copied = search.end(0);
      found = occurrence == 0 && search.next();
    }
    out.appendString(text.append(search.text(), copied, search.text().length()).toString());
  }

  /** {@code \1} stands for a group, and {@code \&} for the match. */
  private static void expand(
      String replacement, boolean dollars, RegexSearch match, StringBuilder out) {
    int i = 0;
    while (i < replacement.length()) {
      char c = replacement.charAt(i++);
      char next = i < replacement.length() ? replacement.charAt(i) : ' ';
      int group = next >= '0' && next <= '9' ? next - '0' : next == '&' && c == '\\' ? 0 : -1;
      if (group >= 0 && (c == '\\' || (dollars && c == '$' && group <= match.groupCount()))) {
        out.append(Objects.requireNonNullElse(match.group(group), ""));
        i++;
      } else {
        out.append(c);
        i += c == '\\' && next == '\\' ? 1 : 0;
      }
    }
  }

  /** Further argument: flags. The groups of the first match, or NULL. */
  public void match(int row, ColumnBuilder out) {
    RegexSearch search = search(row, flags(2, row));
    if (search.next()) {
      appendGroups(search, out);
    } else {
      out.appendNull();
    }
  }

  /** Further argument: flags. An array with the groups of each match. */
  public void matches(int row, ColumnBuilder out) {
    String flags = anyFlags(2, row);
    RegexSearch search = search(row, flags);
    for (boolean found = search.next(); found; found = flags.contains("g") && search.next()) {
      appendGroups(search, out.elements());
    }
    out.endArray();
  }

  /** The groups of a match, or the whole match if the pattern has none, as one array. */
  private static void appendGroups(RegexSearch match, ColumnBuilder out) {
    for (int group = Math.min(1, match.groupCount()); group <= match.groupCount(); group++) {
      out.elements().appendStringOrNull(match.group(group));
    }
    out.endArray();
  }

  /** Further argument: flags. The parts between the matches. */
  public void split(int row, ColumnBuilder out) {
    RegexSearch search = search(args.string(0, row), row, flags(2, row), false);
    String text = search.text();
    int start = 0;
    while (search.next()) {
      // An empty match splits between characters, not before the first or after the last.
      boolean empty = search.end(0) == search.start(0);
      if (!empty || (search.start(0) > start && search.start(0) < text.length())) {
        out.elements().appendString(text.substring(start, search.start(0)));
        start = search.end(0);
      }
    }
    out.elements().appendString(text.substring(start));
    out.endArray();
  }

  private RegexSearch search(int row, String flags) {
    return search(args.string(0, row), row, flags, true);
  }

  private RegexSearch search(String text, int row, String flags, boolean groups) {
    Regex regex = args.prepared(1, row, new Flags(flags));
    Runnable cancellation = args.context()::checkCancelled;
    return groups
        ? regex.search(text, cancellation)
        : regex.searchWithoutGroups(text, cancellation);
  }

  /** The flags of a function that decides by itself how many matches it takes. */
  private String flags(int argument, int row) {
    String flags = anyFlags(argument, row);
    if (flags.contains("g")) {
      throw Errors.invalidArgument("only regexp_matches and regexp_replace take the flag g");
    }
    return flags;
  }

  private String anyFlags(int argument, int row) {
    return args.count() > argument ? args.string(argument, row) : "";
  }

  private int number(int argument, int row, int otherwise, String name, int min) {
    int value = args.count() > argument ? args.intAt(argument, row) : otherwise;
    if (value < min) {
      throw Errors.invalidArgument(name + " " + value + " must be at least " + min);
    }
    return value;
  }
}

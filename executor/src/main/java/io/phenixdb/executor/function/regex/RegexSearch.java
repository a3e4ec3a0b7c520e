package io.phenixdb.executor.function.regex;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The matches of a regular expression in one text, from left to right. Offsets count UTF-16 units
 * from 0. Confined to one thread.
 */
public final class RegexSearch {
  /** A matcher over one text. */
  interface Engine {
    /** Finds the first match that starts at or after an offset. */
    boolean find(int from);

    int start(int group);

    int end(int group);

    int groupCount();
  }

  /** The matcher of one of the two libraries, which share no interface. */
  record LibraryEngine(
      IntPredicate finder, IntUnaryOperator starts, IntUnaryOperator ends, int groupCount)
      implements Engine {
    @Override
    public boolean find(int from) {
      return finder.test(from);
    }

    @Override
    public int start(int group) {
      return starts.applyAsInt(group);
    }

    @Override
    public int end(int group) {
      return ends.applyAsInt(group);
    }
  }

  private final String text;
  private final Engine engine;
  private int from;

  RegexSearch(String text, Engine engine) {
    this.text = text;
    this.engine = engine;
  }

  /** Moves to the next match; false if there is none. */
  boolean next() {
    try {
      if (from > text.length() || !engine.find(from)) {
        return false;
      }
    } catch (StackOverflowError e) { // java.util.regex recurses for each repetition of a group
      throw tooComplex();
    }
    from = end(0);
    if (from == start(0)) {
      from += from < text.length() ? Character.charCount(text.codePointAt(from)) : 1;
    }
    return true;
  }

  /** Moves to the n-th match at or after a character; both count from 1. */
  boolean find(long character, long occurrence) {
    if (character > 1 && character > text.codePointCount(0, text.length()) + 1L) {
      return false;
    }
    from = text.offsetByCodePoints(0, (int) character - 1);
    for (long i = 0; i < occurrence; i++) {
      if (!next()) {
        return false;
      }
    }
    return true;
  }

  String text() {
    return text;
  }

  int groupCount() {
    return engine.groupCount();
  }

  /** Where a group starts; -1 if it does not exist or took no part in the match. */
  int start(int group) {
    return group > groupCount() ? -1 : engine.start(group);
  }

  /** Where a group ends, or -1. */
  int end(int group) {
    return group > groupCount() ? -1 : engine.end(group);
  }

  @Nullable String group(int group) {
    return start(group) < 0 ? null : text.substring(start(group), end(group));
  }

  static DatabaseException tooComplex() {
    return new DatabaseException(
        SqlState.STATEMENT_TOO_COMPLEX,
        "the regular expression backtracks too much on this text; without back references,"
            + " lookaround and word constraints it would take linear time");
  }
}

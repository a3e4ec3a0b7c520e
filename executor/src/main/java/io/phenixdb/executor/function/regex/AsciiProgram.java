package io.phenixdb.executor.function.regex;

import org.jspecify.annotations.Nullable;

/**
 * A regular expression compiled for ASCII texts, which {@link BoundedBacktracker} runs. Immutable.
 *
 * @param steps the program; it starts at step 0
 * @param groupCount capturing groups
 * @param longest whether the longest match wins; otherwise the first by priority does
 * @param first the characters that a match can start with; null if it may be empty
 */
@SuppressWarnings("ArrayRecordComponent")
record AsciiProgram(Step[] steps, int groupCount, boolean longest, @Nullable CharacterSet first) {
  /** One long has a bit for each step that branches. */
  static final int MAX_BRANCHES = Long.SIZE;

  /** A set of ASCII characters. */
  record CharacterSet(long low, long high) {
    static final CharacterSet NONE = new CharacterSet(0, 0);

    static CharacterSet of(int c) {
      return c < 64 ? new CharacterSet(1L << c, 0) : new CharacterSet(0, 1L << c);
    }

    boolean contains(char c) {
      // Without a branch, because letters and digits alternate unpredictably.
      return ((low ^ (low ^ high) & -(c >> 6)) >>> c & 1) != 0;
    }

    CharacterSet or(CharacterSet other) {
      return new CharacterSet(low | other.low, high | other.high);
    }
  }

  /** What a step does; unless it says otherwise, the next step follows. */
  enum Operation {
    /** Reads one character of the set. */
    READ,
    /** Reads as many characters of the set as possible, then fewer. */
    READ_MANY,
    /** Goes to the target; if that fails, to the alternative. */
    BRANCH,
    /** Goes to the target. */
    JUMP,
    /** Stores the position in the slot that the target names. */
    SAVE,
    AT_START,
    AT_END,
    MATCH
  }

  /**
   * A step.
   *
   * @param target for a jump or branch, relative to this step
   * @param alternative of a branch, relative to this step
   * @param bit of a step that branches, unique in its program
   */
  record Step(Operation operation, CharacterSet set, int target, int alternative, long bit) {
    Step(Operation operation, int target, int alternative) {
      this(operation, CharacterSet.NONE, target, alternative, 0);
    }

    Step(Operation operation, CharacterSet set) {
      this(operation, set, 0, 0, 0);
    }
  }
}

package io.phenixdb.executor.function.regex;

import io.phenixdb.executor.function.regex.AsciiProgram.CharacterSet;
import io.phenixdb.executor.function.regex.AsciiProgram.Step;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Runs an {@link AsciiProgram} on a short text by backtracking. It takes each branch at each
 * position at most once, so finding a match is linear in the text. It finds the same matches and
 * groups as RE2/J. Confined to one thread.
 *
 * <p>The idea is that of RE2's "bit state" matcher.
 */
final class BoundedBacktracker implements RegexSearch.Engine {
  /** A search of a longer text has to look for cancellation, which RE2/J's does. */
  private static final int MAX_TEXT_LENGTH = 1_024;

  /** An entry of the stack: a step, and the lowest and highest position at which to resume it. */
  private static final int ENTRY = 3;

  private final AsciiProgram program;
  private final Step[] steps;
  private final byte[] text;

  /** For each position, a bit for each branching step that has been there. */
  private final long[] visited;

  private final int[] slots;
  private final int[] best;

  /** A negative step stands for a slot that gets its former value back. */
  private int[] stack = new int[8 * ENTRY];

  private int depth;
  private boolean used;

  BoundedBacktracker(AsciiProgram program, byte[] text) {
    this.program = program;
    this.steps = program.steps();
    this.text = text;
    this.visited = new long[text.length + 1];
    this.slots = new int[2 * program.groupCount() + 2];
    this.best = new int[slots.length];
  }

  /** The characters of a text that is short and ASCII; null for any other. */
  static byte @Nullable [] ascii(String text) {
    byte[] bytes = text.length() > MAX_TEXT_LENGTH ? null : text.getBytes(StandardCharsets.UTF_8);
    return bytes != null && bytes.length == text.length() ? bytes : null;
  }

  @Override
  public boolean find(int from) {
    if (used) {
      Arrays.fill(visited, from, visited.length, 0);
    }
    used = true;
    Arrays.fill(slots, -1);
    best[1] = -1;
    CharacterSet first = program.first();
    // What has failed from one start fails from the next, so the marks are kept.
    for (int start = from; start <= text.length && best[1] < 0; start++) {
      if (first == null || (start < text.length && first.contains((char) text[start]))) {
        matchAt(start);
      }
    }
    return best[1] >= 0;
  }

  private void matchAt(int start) {
    slots[0] = start;
    depth = 0;
    boolean done = follow(0, start);
    while (!done && depth > 0) {
      int step = stack[depth - ENTRY];
      int position = stack[depth - 1]--;
      if (position == stack[depth - 2]) {
        depth -= ENTRY;
      }
      if (step < 0) {
        slots[~step] = position;
      } else {
        done = follow(step, position);
      }
    }
  }

  /** Follows one path and notes its alternatives; returns whether no better match can exist. */
  private boolean follow(int firstStep, int start) {
    int position = start;
    for (int index = firstStep; ; ) {
      Step step = steps[index];
      if ((visited[position] & step.bit()) != 0) {
        return false;
      }
      visited[position] |= step.bit();
      int advance = 1;
      switch (step.operation()) {
        case READ -> {
          if (position == text.length || !step.set().contains((char) text[position++])) {
            return false;
          }
        }
        case READ_MANY -> position = readMany(step, index, position);
        case BRANCH -> {
          push(index + step.alternative(), position, position);
          advance = step.target();
        }
        case JUMP -> advance = step.target();
        case SAVE -> {
          push(~step.target(), slots[step.target()], slots[step.target()]);
          slots[step.target()] = position;
        }
        case AT_START -> {
          if (position > 0) {
            return false;
          }
        }
        case AT_END -> {
          if (position < text.length) {
            return false;
          }
        }
        case MATCH -> {
          return matched(position);
        }
      }
      index += advance;
    }
  }

  private int readMany(Step step, int index, int start) {
    CharacterSet set = step.set();
    long bit = step.bit();
    int end = start;
    for (; end < text.length; end++) {
      if (!set.contains((char) text[end]) || (visited[end + 1] & bit) != 0) {
        break;
      }
      visited[end + 1] |= bit;
    }
    if (end > start) {
      push(index + 1, start, end - 1);
    }
    return end;
  }

  private boolean matched(int end) {
    if (end > best[1]) {
      System.arraycopy(slots, 0, best, 0, slots.length);
      best[1] = end;
    }
    return !program.longest() || end == text.length;
  }

  private void push(int step, int lowest, int highest) {
    if (depth == stack.length) {
      stack = Arrays.copyOf(stack, 2 * depth);
    }
    stack[depth++] = step;
    stack[depth++] = lowest;
    stack[depth++] = highest;
  }

  @Override
  public int start(int group) {
    return best[2 * group];
  }

  @Override
  public int end(int group) {
    return best[2 * group + 1];
  }

  @Override
  public int groupCount() {
    return program.groupCount();
  }
}

package io.phenixdb.executor.function.regex;

import io.phenixdb.executor.function.regex.RegexNode.Characters;
import io.phenixdb.executor.function.regex.RegexNode.Repetition;
import java.util.BitSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Finds all offsets in a text at which a part of a regular expression can end, or start. Offsets
 * count from {@code base}. A back reference counts as any text that its group could match.
 *
 * @param classes tests the code points of a class
 * @param constraints tests a constraint at an offset that counts from 0
 * @param limit the offset at which reading stops; reading goes backward if {@code forward} is false
 */
record Reach(
    CharSequence text,
    Function<String, IntPredicate> classes,
    BiPredicate<String, Integer> constraints,
    int base,
    int limit,
    boolean forward) {

  BitSet from(RegexNode node, int offset) {
    BitSet start = new BitSet();
    start.set(offset);
    return from(node, start);
  }

  private BitSet from(RegexNode node, BitSet starts) {
    BitSet ends = new BitSet();
    if (starts.isEmpty()) {
      return ends;
    }
    switch (node) {
      case Characters characters -> ends = read(characters, starts, false);
      case RegexNode.Constraint constraint ->
          starts.stream()
              .filter(at -> constraints.test(constraint.source(), base + at))
              .forEach(ends::set);
      case RegexNode.BackReference reference ->
          ends =
              new Reach(text, classes, (_, _) -> true, base, limit, forward)
                  .from(reference.group(), starts);
      case RegexNode.Group group -> ends = from(group.body(), starts);
      case RegexNode.Sequence sequence -> {
        ends = starts;
        for (RegexNode item : forward ? sequence.items() : sequence.items().reversed()) {
          ends = from(item, ends);
        }
      }
      case RegexNode.Choice choice -> {
        for (RegexNode branch : choice.branches()) {
          ends.or(from(branch, starts));
        }
      }
      case Repetition repetition -> ends = repeat(repetition, starts);
    }
    return ends;
  }

  private BitSet repeat(Repetition repetition, BitSet starts) {
    BitSet frontier = starts;
    for (int i = 0; i < repetition.min(); i++) {
      frontier = from(repetition.body(), frontier);
    }
    BitSet ends = (BitSet) frontier.clone();
    if (repetition.body() instanceof Characters one && repetition.max() == Repetition.UNBOUNDED) {
      ends.or(read(one, frontier, true));
      return ends;
    }
    for (int i = repetition.min(); i < repetition.max() && !frontier.isEmpty(); i++) {
      frontier = (BitSet) from(repetition.body(), frontier).clone();
      frontier.andNot(ends);
      ends.or(frontier);
    }
    return ends;
  }

  /** Reads one character from each start, or one and more. */
  private BitSet read(Characters characters, BitSet starts, boolean many) {
    IntPredicate contains = classes.apply(characters.source());
    BitSet ends = new BitSet();
    for (int start = starts.nextSetBit(0); start >= 0; start = starts.nextSetBit(start + 1)) {
      for (int at = start; at != limit; ) {
        int c =
            forward
                ? Character.codePointAt(text, base + at)
                : Character.codePointBefore(text, base + at);
        at += forward ? Character.charCount(c) : -Character.charCount(c);
        if (!contains.test(c) || ends.get(at)) {
          break;
        }
        ends.set(at);
        if (!many) {
          break;
        }
      }
    }
    return ends;
  }
}

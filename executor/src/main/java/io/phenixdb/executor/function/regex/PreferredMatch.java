package io.phenixdb.executor.function.regex;

import io.phenixdb.executor.function.regex.RegexNode.Group;
import io.phenixdb.executor.function.regex.RegexNode.Preference;
import io.phenixdb.executor.function.regex.RegexNode.Repetition;
import io.phenixdb.executor.function.regex.RegexNode.Sequence;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Chooses the end and the groups of a match by PostgreSQL's rules ("Regular Expression Matching
 * Rules" in its manual), after a library has found where the match starts. The whole pattern takes
 * its longest or shortest match. Within that, each part from left to right takes the longest or
 * shortest text that lets the others match. Confined to one thread.
 */
final class PreferredMatch implements RegexSearch.Engine {
  private final MatchRules rules;
  private final RegexSearch.Engine library;
  private final CharSequence text;

  /** The start and end of each group, counted from {@link #base}; -1 for one that took no part. */
  private final int[] slots;

  private int base;

  PreferredMatch(MatchRules rules, RegexSearch.Engine library, CharSequence text) {
    this.rules = rules;
    this.library = library;
    this.text = text;
    this.slots = new int[2 * library.groupCount() + 2];
  }

  @Override
  public boolean find(int from) {
    RegexNode tree = new Group(0, rules.tree());
    for (int next = from; next <= text.length() && library.find(next); next = base + 1) {
      base = library.start(0);
      int limit = tree.preference() == Preference.SHORTEST ? library.end(0) : text.length();
      Arrays.fill(slots, -1);
      if (any(reach(limit - base, true).from(tree, 0), tree, end -> assign(tree, 0, end))) {
        return true;
      }
    }
    return false;
  }

  private Reach reach(int limit, boolean forward) {
    return new Reach(
        text,
        rules::characters,
        (source, at) -> rules.holds(source, text, at),
        base,
        limit,
        forward);
  }

  /** Tries offsets in the order that a part prefers, and undoes the groups of each failure. */
  private boolean any(BitSet offsets, RegexNode part, IntPredicate attempt) {
    boolean shortest = part.preference() == Preference.SHORTEST;
    int[] before = slots.clone();
    for (int at = shortest ? offsets.nextSetBit(0) : offsets.length() - 1;
        at >= 0;
        at = shortest ? offsets.nextSetBit(at + 1) : offsets.previousSetBit(at - 1)) {
      if (attempt.test(at)) {
        return true;
      }
      System.arraycopy(before, 0, slots, 0, slots.length);
    }
    return false;
  }

  /** Sets the groups of a part that spans a range; false if a back reference contradicts that. */
  private boolean assign(RegexNode part, int start, int end) {
    return !part.captures()
        || switch (part) {
          case RegexNode.Characters _, RegexNode.Constraint _ -> true;
          case RegexNode.BackReference(Group group) ->
              start(group.number()) >= 0
                  && rules.same(
                      text.subSequence(start(group.number()), end(group.number())),
                      text.subSequence(base + start, base + end));
          case Group group -> {
            slots[2 * group.number()] = start;
            slots[2 * group.number() + 1] = end;
            yield assign(group.body(), start, end);
          }
          case RegexNode.Choice choice ->
              choice.branches().stream()
                  .anyMatch(branch ->
                      any(
                          reach(end, true).from(branch, start),
                          branch,
                          at -> at == end && assign(branch, start, end)));
          case Sequence(List<RegexNode> items) -> {
            int count = rules.leadingItems(items);
            yield count == items.size()
                ? assign(items.getFirst(), start, end)
                : split(
                    new Sequence(items.subList(0, count)),
                    new Sequence(items.subList(count, items.size())),
                    start,
                    end);
          }
          case Repetition repetition -> repeat(repetition, start, end);
        };
  }

  private boolean split(RegexNode left, RegexNode right, int start, int end) {
    return any(
        middles(left, right, start, end),
        left,
        middle -> assign(left, start, middle) && assign(right, middle, end));
  }

  private BitSet middles(RegexNode left, RegexNode right, int start, int end) {
    BitSet middles = reach(end, true).from(left, start);
    middles.and(reach(start, false).from(right, end));
    return middles;
  }

  /** The groups are those of the last repetition. */
  private boolean repeat(Repetition whole, int start, int end) {
    RegexNode body = whole.body();
    if (whole.min() > 0) {
      Repetition before = whole.lessOne();
      boolean checked = body.parts().anyMatch(RegexNode.BackReference.class::isInstance);
      return any(
          middles(before, body, start, end),
          before,
          middle -> (!checked || repeat(before, start, middle)) && again(body, middle, end));
    }
    if (start == end) {
      // An empty repetition is optional, and only a greedy body takes it.
      if (whole.max() > 0 && body.preference() != Preference.SHORTEST) {
        any(reach(end, true).from(body, start), body, _ -> again(body, start, end));
      }
      return true;
    }
    int[] at = {start};
    BitSet rests = new BitSet();
    for (Repetition rest = whole.lessOne(); at[0] < end; rest = rest.lessOne()) {
      if (at[0] == start || rest.max() != Repetition.UNBOUNDED) {
        rests = reach(start, false).from(rest, end);
      }
      BitSet ends = reach(end, true).from(body, at[0]);
      ends.and(rests);
      ends.clear(at[0]);
      if (!any(ends, body, next -> again(body, at[0], next) && (at[0] = next) > 0)) {
        return false;
      }
    }
    return true;
  }

  /** Assigns one more repetition, which forgets the groups of the one before. */
  private boolean again(RegexNode body, int start, int end) {
    body.parts()
        .forEach(part -> {
          if (part instanceof Group group) {
            slots[2 * group.number()] = -1;
          }
        });
    return assign(body, start, end);
  }

  @Override
  public int start(int group) {
    return slots[2 * group] < 0 ? -1 : base + slots[2 * group];
  }

  @Override
  public int end(int group) {
    return slots[2 * group] < 0 ? -1 : base + slots[2 * group + 1];
  }

  @Override
  public int groupCount() {
    return library.groupCount();
  }
}

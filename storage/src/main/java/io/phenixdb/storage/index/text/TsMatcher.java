package io.phenixdb.storage.index.text;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the words of a text match a query. Inside a phrase each operand yields the set of
 * positions where its matches end, and the operators shift and combine these sets. Stateless.
 */
public final class TsMatcher {
  /**
   * The matches of a part of a phrase.
   *
   * @param ends the positions where they end
   * @param inverted whether they end everywhere except there
   * @param width the distance from the first word of a match to its last
   */
  private record Matches(Set<Integer> ends, boolean inverted, int width) {
    Matches negated() {
      return new Matches(ends, !inverted, width);
    }

    /** The same matches, extended at their ends to a width. */
    Matches widened(int newWidth) {
      Set<Integer> shifted = new HashSet<>();
      ends.forEach(end -> shifted.add(end + newWidth - width));
      return new Matches(shifted, inverted, newWidth);
    }

    /** The matches that end where one of the other ends, too. */
    Matches intersection(Matches other) {
      Set<Integer> result = new HashSet<>(inverted ? other.ends : ends);
      if (inverted && other.inverted) {
        result.addAll(ends);
      } else if (inverted || other.inverted) {
        result.removeAll(inverted ? ends : other.ends);
      } else {
        result.retainAll(other.ends);
      }
      return new Matches(result, inverted && other.inverted, width);
    }

    boolean isNone() {
      return !inverted && ends.isEmpty();
    }
  }

  private TsMatcher() {}

  /** Whether words match. A word without positions has every weight class, and is in no phrase. */
  public static boolean matches(TsQuery query, Words words) {
    return switch (query) {
      case TsQuery.Empty _ -> false;
      case TsQuery.Lexeme lexeme -> occurs(lexeme, words);
      case TsQuery.Not not -> !matches(not.operand(), words);
      case TsQuery.And and -> matches(and.left(), words) && matches(and.right(), words);
      case TsQuery.Or or -> matches(or.left(), words) || matches(or.right(), words);
      case TsQuery.Follows phrase -> {
        Matches matches = positions(phrase, words);
        yield matches != null && !matches.isNone();
      }
    };
  }

  private static boolean occurs(TsQuery.Lexeme lexeme, Words words) {
    for (WordPlaces places : words.find(lexeme)) {
      boolean accepted = places.count() == 0;
      for (int i = 0; i < places.count() && !accepted; i++) {
        accepted = lexeme.accepts(places.weightClass(i));
      }
      if (accepted) {
        return true;
      }
    }
    return false;
  }

  /** Null if the answer depends on a word without positions. */
  private static @Nullable Matches positions(TsQuery query, Words words) {
    return switch (query) {
      case TsQuery.Empty _ -> new Matches(Set.of(), false, 0);
      case TsQuery.Lexeme lexeme -> positionsOf(lexeme, words);
      case TsQuery.Not not -> {
        Matches operand = positions(not.operand(), words);
        yield operand == null ? null : operand.negated();
      }
      case TsQuery.Binary operator -> {
        Matches left = positions(operator.left(), words);
        Matches right = positions(operator.right(), words);
        yield left == null || right == null ? null : combined(operator, left, right);
      }
    };
  }

  private static @Nullable Matches positionsOf(TsQuery.Lexeme lexeme, Words words) {
    Set<Integer> ends = new HashSet<>();
    for (WordPlaces places : words.find(lexeme)) {
      if (places.count() == 0) {
        return null;
      }
      for (int i = 0; i < places.count(); i++) {
        if (lexeme.accepts(places.weightClass(i))) {
          ends.add(places.position(i));
        }
      }
    }
    return new Matches(ends, false, 0);
  }

  private static Matches combined(TsQuery.Binary operator, Matches left, Matches right) {
    int width = Math.max(left.isNone() ? 0 : left.width(), right.isNone() ? 0 : right.width());
    return switch (operator) {
      case TsQuery.Follows phrase ->
          left.widened(left.width() + phrase.distance() + right.width()).intersection(right);
      case TsQuery.And _ -> left.widened(width).intersection(right.widened(width));
      case TsQuery.Or _ ->
          left.widened(width).negated().intersection(right.widened(width).negated()).negated();
    };
  }
}

package io.phenixdb.executor.value.ltree;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An LQUERY, such as {@code Top.*{0,2}.!sport|art*}. Matching is O(items * labels). Immutable. */
public final class PathQuery {
  private static final Pattern QUANTIFIER =
      Pattern.compile("\\{(?:(\\d{1,9})|(\\d{1,9})?,(\\d{1,9})?)}$");

  private final List<Item> items;

  /** Matches from {@code min} to {@code max} labels. A star is negated and has no alternatives. */
  private record Item(
      List<LabelPattern> alternatives, boolean negated, boolean counted, int min, int max) {
    boolean matches(String label) {
      for (LabelPattern alternative : alternatives) {
        if (alternative.matches(label)) {
          return !negated;
        }
      }
      return negated;
    }

    @Override
    public String toString() {
      String count =
          min == max
              ? "{" + min + "}"
              : "{" + (min == 0 ? "" : min) + "," + (max == LabelPath.MAX_LABELS ? "" : max) + "}";
      if (alternatives.isEmpty()) {
        return count.equals("{,}") ? "*" : "*" + count;
      }
      return alternatives.stream()
          .map(LabelPattern::toString)
          .collect(Collectors.joining("|", negated ? "!" : "", counted ? count : ""));
    }
  }

  /** The pattern of a text; 42601 if it is none. */
  public PathQuery(String text) {
    items = Arrays.stream(text.split("\\.", -1)).map(PathQuery::item).toList();
    if (items.size() > LabelPath.MAX_LABELS) {
      throw LabelPath.tooMany();
    }
  }

  private static Item item(String text) {
    Matcher quantifier = QUANTIFIER.matcher(text);
    boolean counted = quantifier.find();
    String body = counted ? text.substring(0, quantifier.start()) : text;
    boolean star = body.equals("*");
    int min = counted ? bound(quantifier, 2, 0) : star ? 0 : 1;
    int max =
        counted ? bound(quantifier, 3, LabelPath.MAX_LABELS) : star ? LabelPath.MAX_LABELS : 1;
    if (Math.max(min, max) > LabelPath.MAX_LABELS) {
      throw LabelPath.tooMany();
    }
    if (min > max) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR, "the lower limit of " + text + " is above its upper limit");
    }
    boolean negated = body.startsWith("!");
    List<LabelPattern> alternatives =
        star
            ? List.of()
            : Arrays.stream(body.substring(negated ? 1 : 0).split("\\|", -1))
                .map(LabelPattern::parse)
                .toList();
    return new Item(alternatives, negated || star, counted, min, max);
  }

  private static int bound(Matcher quantifier, int group, int otherwise) {
    String digits = quantifier.group(quantifier.group(1) == null ? group : 1);
    return digits == null ? otherwise : Integer.parseInt(digits);
  }

  /** Whether it matches a whole path; {@code checkCancelled} runs before each item. */
  public boolean matches(LabelPath path, Runnable checkCancelled) {
    List<String> labels = path.labels();
    BitSet reached = new BitSet();
    reached.set(0);
    for (Item item : items) {
      checkCancelled.run();
      BitSet next = new BitSet();
      int end = 0; // The labels from start up to here match the item.
      for (int start = reached.nextSetBit(0); start >= 0; start = reached.nextSetBit(start + 1)) {
        end = Math.max(end, start);
        while (end < labels.size() && end - start < item.max() && item.matches(labels.get(end))) {
          end++;
        }
        if (start + item.min() <= end) {
          next.set(start + item.min(), end + 1);
        }
      }
      reached = next;
    }
    return reached.get(labels.size());
  }

  @Override
  public String toString() {
    return items.stream().map(Item::toString).collect(Collectors.joining("."));
  }
}

package io.phenixdb.executor.function.regex;

import io.phenixdb.executor.function.regex.RegexNode.Preference;
import io.phenixdb.executor.function.regex.RegexNode.Repetition;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What {@link PreferredMatch} needs to know about one pattern. Thread-safe. */
final class MatchRules {
  private static final int ASCII = 128;

  private final RegexNode tree;
  private final RegexOptions options;
  private final Function<String, Predicate<String>> library;
  private final Map<String, IntPredicate> classes = new ConcurrentHashMap<>();
  private final Map<String, Pattern> constraints = new ConcurrentHashMap<>();
  private final Map<List<RegexNode>, Integer> leading = new ConcurrentHashMap<>();

  /** The library compiles a character class to a test of one character. */
  MatchRules(RegexNode tree, RegexOptions options, Function<String, Predicate<String>> library) {
    this.tree = tree;
    this.options = options;
    this.library = library;
  }

  /**
   * Whether a library may choose another match than PostgreSQL. Both agree on greedy quantifiers of
   * single characters, also beside one optional string.
   *
   * @param findsLongest whether the library finds the longest match, so that only groups can differ
   */
  static boolean areNeeded(RegexNode tree, boolean findsLongest) {
    int optionalStrings = 0;
    for (RegexNode part : tree.parts().toList()) {
      if (part instanceof RegexNode.Choice || part.preference() == Preference.SHORTEST) {
        return !findsLongest || tree.captures();
      }
      if (part instanceof Repetition group && !(group.body() instanceof RegexNode.Characters)) {
        boolean plain =
            !group.captures() && group.max() == 1 && group.body().preference() == Preference.NONE;
        optionalStrings += plain && findsLongest ? 1 : 2;
      }
    }
    return tree.parts().anyMatch(RegexNode.BackReference.class::isInstance)
        || (optionalStrings > 1 && (!findsLongest || tree.captures()));
  }

  RegexNode tree() {
    return tree;
  }

  /** How many items at the start of a sequence take their text together: those that agree. */
  int leadingItems(List<RegexNode> items) {
    return leading.computeIfAbsent(
        items,
        _ ->
            IntStream.rangeClosed(2, items.size())
                    .takeWhile(count -> isUniform(new RegexNode.Sequence(items.subList(0, count))))
                    .map(_ -> 1)
                    .sum()
                + 1);
  }

  private static boolean isUniform(RegexNode node) {
    return !node.captures()
        && node.parts()
            .map(RegexNode::preference)
            .allMatch(each -> each == Preference.NONE || each == node.preference());
  }

  IntPredicate characters(String source) {
    return classes.computeIfAbsent(
        source,
        _ -> {
          Predicate<String> test = library.apply(source);
          BitSet ascii = new BitSet();
          IntStream.range(0, ASCII).forEach(c -> ascii.set(c, test.test(Character.toString(c))));
          return c -> c < ASCII ? ascii.get(c) : test.test(Character.toString(c));
        });
  }

  boolean holds(String constraint, CharSequence text, int at) {
    return switch (constraint) {
      case "^" -> at == 0 || (options.multiline() && text.charAt(at - 1) == '\n');
      case "$" -> at == text.length() || text.charAt(at) == '\n';
      default ->
          constraints
              .computeIfAbsent(constraint, _ -> Pattern.compile(constraint, options.javaFlags()))
              .matcher(text)
              .region(at, text.length())
              .useTransparentBounds(true)
              .useAnchoringBounds(false)
              .lookingAt();
    };
  }

  boolean same(CharSequence captured, CharSequence found) {
    return options.ignoreCase()
        ? captured.toString().equalsIgnoreCase(found.toString())
        : CharSequence.compare(captured, found) == 0;
  }
}

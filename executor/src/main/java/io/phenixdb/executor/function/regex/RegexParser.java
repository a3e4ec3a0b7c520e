package io.phenixdb.executor.function.regex;

import io.phenixdb.executor.function.regex.RegexNode.Group;
import io.phenixdb.executor.function.regex.RegexNode.Preference;
import io.phenixdb.executor.function.regex.RegexNode.Repetition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a pattern of {@link RegexTranslator} that a library has accepted. Used once. */
final class RegexParser {
  private static final Pattern QUANTIFIER = Pattern.compile("([*+?]|\\{(\\d+)(,(\\d*))?})(\\?)?");
  private static final Pattern ANCHOR = Pattern.compile("[$^]|\\\\[AzbB]");
  private static final Pattern LOOKAROUND = Pattern.compile("\\(\\?<?[=!]");
  private static final Pattern BACK_REFERENCE = Pattern.compile("\\\\(\\d+)");
  private static final Pattern GROUP = Pattern.compile("\\((\\?[^:)]*:?)?");

  /** The translator writes a literal bracket as a code. */
  private static final Pattern CHARACTERS =
      Pattern.compile("\\[[^]]*]|\\\\[xpP]\\{[^}]*}|\\\\?.", Pattern.DOTALL);

  private final String pattern;
  private final Matcher token;
  private final Map<Integer, Group> groups = new HashMap<>();
  private int at;
  private int groupCount;
  private boolean hasInnerFlags;

  private RegexParser(String pattern) {
    this.pattern = pattern;
    this.token = GROUP.matcher(pattern);
  }

  /** The tree; null for a pattern with inner flags, which only the libraries understand. */
  static @Nullable RegexNode parse(String pattern) {
    RegexParser parser = new RegexParser(pattern);
    RegexNode tree = parser.choice();
    return parser.hasInnerFlags ? null : tree;
  }

  /** Reads up to the end, or up to and including the closing parenthesis. */
  private RegexNode choice() {
    List<RegexNode> branches = new ArrayList<>();
    do {
      List<RegexNode> items = new ArrayList<>();
      while (at < pattern.length() && "|)".indexOf(pattern.charAt(at)) < 0) {
        RegexNode item = atom();
        while (take(QUANTIFIER)) {
          item = repetition(item);
        }
        items.add(item);
      }
      branches.add(items.size() == 1 ? items.getFirst() : new RegexNode.Sequence(items));
    } while (at < pattern.length() && pattern.charAt(at++) == '|');
    return branches.size() == 1 ? branches.getFirst() : new RegexNode.Choice(branches);
  }

  private RegexNode atom() {
    int start = at;
    if (take(LOOKAROUND)) {
      var _ = choice();
      return new RegexNode.Constraint(pattern.substring(start, at));
    } else if (take(GROUP)) {
      return group(token.group(1));
    } else if (take(ANCHOR)) {
      return new RegexNode.Constraint(token.group());
    } else if (take(BACK_REFERENCE)) {
      return new RegexNode.BackReference(
          Objects.requireNonNull(groups.get(Integer.parseInt(token.group(1)))));
    }
    take(CHARACTERS);
    return new RegexNode.Characters(token.group());
  }

  private RegexNode group(@Nullable String options) {
    if (options != null) {
      hasInnerFlags |= !options.equals("?:");
      return choice();
    }
    Group group = new Group(++groupCount, choice());
    groups.put(group.number(), group);
    return group;
  }

  private Repetition repetition(RegexNode body) {
    Preference preference = token.group(5) == null ? Preference.LONGEST : Preference.SHORTEST;
    if (token.group(2) == null) {
      String sign = token.group(1);
      return new Repetition(
          body, sign.equals("+") ? 1 : 0, sign.equals("?") ? 1 : Repetition.UNBOUNDED, preference);
    }
    int min = Integer.parseInt(token.group(2));
    if (!(token.group(4) instanceof String max)) {
      return new Repetition(body, min, min, Preference.NONE);
    }
    return new Repetition(
        body, min, max.isEmpty() ? Repetition.UNBOUNDED : Integer.parseInt(max), preference);
  }

  private boolean take(Pattern expected) {
    boolean found = token.usePattern(expected).region(at, pattern.length()).lookingAt();
    at = found ? token.end() : at;
    return found;
  }
}

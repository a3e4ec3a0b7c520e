package io.phenixdb.executor.operator;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of a system table's column that a query wants. A scan may leave out other rows, but
 * need not.
 */
public sealed interface ScanKeys {
  /** Some integers or texts in layout form. */
  static ScanKeys of(DataType type, Collection<Object> values) {
    return type.layout() == Layout.LONG
        ? new Numbers(values.stream().map(Long.class::cast).collect(Collectors.toSet()))
        : new Names(
            values.stream()
                .map(text -> new String((byte[]) text, StandardCharsets.UTF_8))
                .distinct()
                .map(NameFilter::exactly)
                .toList());
  }

  /** The values of any of some conditions on one column. */
  static ScanKeys union(List<ScanKeys> parts) {
    return parts.getFirst() instanceof Numbers
        ? new Numbers(
            parts.stream()
                .flatMap(part -> ((Numbers) part).values.stream())
                .collect(Collectors.toSet()))
        : new Names(parts.stream().flatMap(part -> ((Names) part).patterns.stream()).toList());
  }

  /** Of two conditions that both hold, the one with fewer values. */
  default ScanKeys narrower(ScanKeys other) {
    return count() <= other.count() ? this : other;
  }

  private int count() {
    return switch (this) {
      case Numbers numbers -> numbers.values.size();
      case Names names ->
          names.patterns.stream().allMatch(NameFilter::whole)
              ? names.patterns.size()
              : Integer.MAX_VALUE;
    };
  }

  /** Some integers. */
  record Numbers(Set<Long> values) implements ScanKeys {}

  /** The texts that match any of some patterns. */
  record Names(List<NameFilter> patterns) implements ScanKeys {
    /** Every text. */
    public static final Names ALL = new Names(List.of(new NameFilter("", false)));

    /**
     * The first entry for each wanted name in a map that is sorted by name, once for each pattern
     * that matches it.
     *
     * @param tail gives the map from a name on
     */
    public <K, V> Stream<Map.Entry<K, V>> select(
        Function<String, SortedMap<K, V>> tail, Function<K, String> name) {
      return patterns.stream().flatMap(pattern -> pattern.select(tail, name));
    }

    /** Whether a text is wanted. */
    public boolean contains(String name) {
      for (NameFilter pattern : patterns) {
        if (pattern.matches(name)) {
          return true;
        }
      }
      return false;
    }
  }

  /**
   * A name, or the part of a LIKE pattern before its first percent sign.
   *
   * @param text has NUL where any character matches
   * @param whole whether nothing may follow
   */
  record NameFilter(String text, boolean whole) {
    private static final char ANY = '\0';

    /** Matches one name. */
    public static NameFilter exactly(String name) {
      return new NameFilter(name, true);
    }

    /** Matches at least what a LIKE pattern does. */
    public static NameFilter like(String pattern, String escape) {
      StringBuilder text = new StringBuilder();
      for (int i = 0; i < pattern.length(); i++) {
        char each = pattern.charAt(i);
        boolean escapes = escape.indexOf(each) >= 0;
        if (escapes && escape.length() == 1 && i + 1 < pattern.length()) {
          text.append(pattern.charAt(++i));
        } else if (escapes || each == '%') {
          return new NameFilter(text.toString(), false);
        } else {
          text.append(each == '_' ? ANY : each);
        }
      }
      return new NameFilter(text.toString(), true);
    }

    /**
     * The first entry for each matching name. It is a skip scan: ranges without a match cost one
     * lookup.
     */
    private <K, V> Stream<Map.Entry<K, V>> select(
        Function<String, SortedMap<K, V>> tail, Function<K, String> name) {
      return Stream.iterate(
              first(tail, whole && text.indexOf(ANY) < 0 ? text : ""),
              Optional::isPresent,
              last -> first(tail, successor(name.apply(last.orElseThrow().getKey()))))
          .map(Optional::orElseThrow)
          .filter(entry -> matches(name.apply(entry.getKey())));
    }

    private static <K, V> Optional<Map.Entry<K, V>> first(
        Function<String, SortedMap<K, V>> tail, @Nullable String from) {
      return Optional.ofNullable(from).map(bound -> tail.apply(bound).firstEntry());
    }

    /** A lower bound of the matches that sort after a name; null if there are none. */
    private @Nullable String successor(String name) {
      int at = 0;
      int wildcard = -1;
      for (int i = 0; i < text.length(); i++) {
        char wanted = text.charAt(i);
        if (at == name.length() || name.charAt(at) < wanted) {
          return name.substring(0, at) + wanted;
        } else if (wanted == ANY) {
          at = name.offsetByCodePoints(at, 1);
          wildcard = at - 1;
        } else if (name.charAt(at++) != wanted) {
          return incremented(name, wildcard);
        }
      }
      return whole ? incremented(name, wildcard) : name + ANY;
    }

    private static @Nullable String incremented(String name, int position) {
      if (position < 0) {
        return null;
      }
      char last = name.charAt(position);
      return last == Character.MAX_VALUE
          ? name + ANY
          : name.substring(0, position) + (char) (last + 1);
    }

    boolean matches(String name) {
      int at = 0;
      for (int i = 0; i < text.length(); i++) {
        boolean any = text.charAt(i) == ANY;
        if (at == name.length() || (!any && name.charAt(at) != text.charAt(i))) {
          return false;
        }
        at = any ? name.offsetByCodePoints(at, 1) : at + 1;
      }
      return !whole || at == name.length();
    }
  }
}

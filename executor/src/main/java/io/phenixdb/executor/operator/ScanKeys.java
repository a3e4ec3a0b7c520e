package io.phenixdb.executor.operator;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The values of a system table's column that a query wants. A scan may leave out other rows, but
 * need not.
 */
public sealed interface ScanKeys {
  /** Some integers. */
  record Numbers(Set<Long> values) implements ScanKeys {}

  /** The texts that match any of some patterns. */
  record Names(List<NameFilter> patterns) implements ScanKeys {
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
   * @param wildcards whether an underscore stands for any character
   * @param whole whether nothing may follow
   */
  record NameFilter(String text, boolean wildcards, boolean whole) {
    /** Matches one name. */
    public static NameFilter exactly(String name) {
      return new NameFilter(name, false, true);
    }

    /** Matches at least what a LIKE pattern does. */
    public static NameFilter like(String pattern, String escape) {
      int end = 0;
      while (end < pattern.length()
          && pattern.charAt(end) != '%'
          && escape.indexOf(pattern.charAt(end)) < 0) {
        end++;
      }
      return new NameFilter(pattern.substring(0, end), true, end == pattern.length());
    }

    /** The matching entries of a map that is sorted by name, from the {@link #prefix} on. */
    public <K, V> Stream<Map.Entry<K, V>> select(SortedMap<K, V> tail, Function<K, String> name) {
      String prefix = prefix();
      Stream.Builder<Map.Entry<K, V>> found = Stream.builder();
      for (Map.Entry<K, V> entry : tail.entrySet()) {
        String each = name.apply(entry.getKey());
        if (matches(each)) {
          found.add(entry);
        } else if (!each.startsWith(prefix) || prefix.equals(text)) {
          break;
        }
      }
      return found.build();
    }

    /** What all matching names begin with. */
    public String prefix() {
      return wildcards && text.contains("_") ? text.substring(0, text.indexOf('_')) : text;
    }

    boolean matches(String name) {
      int at = 0;
      for (int i = 0; i < text.length(); i++) {
        boolean any = wildcards && text.charAt(i) == '_';
        if (at == name.length() || (!any && name.charAt(at) != text.charAt(i))) {
          return false;
        }
        at = any ? name.offsetByCodePoints(at, 1) : at + 1;
      }
      return !whole || at == name.length();
    }
  }
}

package io.phenixdb.storage.runtime.collection;

import java.util.List;
import java.util.Objects;

/**
 * The difference between two lists, without their common prefix and suffix.
 *
 * @param start the length of the common prefix
 */
public record ListEdit<T>(int start, List<T> removed, List<T> added) {
  /** The edit that turns one list into another. */
  public static <T> ListEdit<T> between(List<T> before, List<T> after) {
    int shorter = Math.min(before.size(), after.size());
    int start = 0;
    while (start < shorter && Objects.equals(before.get(start), after.get(start))) {
      start++;
    }
    int end = 0;
    while (start + end < shorter
        && Objects.equals(before.get(before.size() - 1 - end), after.get(after.size() - 1 - end))) {
      end++;
    }
    return new ListEdit<>(
        start,
        before.subList(start, before.size() - end),
        after.subList(start, after.size() - end));
  }
}

package io.phenixdb.tests.program;

import java.util.List;
import java.util.stream.Stream;

/**
 * What an expression may use.
 *
 * @param names spellings of integers: bare and qualified columns, variables and fields
 * @param routines how many of the first routines it may call, which prevents recursion
 */
record Scope(List<String> names, Calls calls, int routines) {
  /** What called functions may do. Each includes those before it. */
  enum Calls {
    IMMUTABLE,
    STABLE,
    /** Volatile functions that only read. */
    READING,
    WRITING;

    boolean includes(Calls other) {
      return compareTo(other) >= 0;
    }
  }

  Scope with(List<String> more) {
    return new Scope(Stream.concat(names.stream(), more.stream()).toList(), calls, routines);
  }

  Scope without(String pattern) {
    return new Scope(
        names.stream().filter(name -> !name.matches(pattern)).toList(), calls, routines);
  }

  Scope atMost(Calls most) {
    return calls.includes(most) ? new Scope(names, most, routines) : this;
  }

  static List<String> qualified(String qualifier, List<String> names) {
    return names.stream().map(name -> qualifier + "." + name).toList();
  }
}

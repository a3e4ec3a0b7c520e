package io.phenixdb.executor.system.postgres;

import java.util.Set;

/** The objects for which the rows of a table are produced. */
sealed interface Coverage {
  /** All objects. */
  record All() implements Coverage {}

  /**
   * The system tables and the built-in types and functions, which are the same in every version.
   */
  record BuiltIn() implements Coverage {}

  /** Some members of schemas with their parts, and some schemas. */
  record Some(Set<Long> memberIds, Set<String> schemas) implements Coverage {}
}

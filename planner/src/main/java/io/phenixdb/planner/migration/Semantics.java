package io.phenixdb.planner.migration;

import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.StoredText;
import org.jspecify.annotations.Nullable;

/** The rules by which an earlier release evaluated a text. Each has the differences of the next. */
enum Semantics {
  /** The standard dialect, which was the default of JDBC and the console. */
  STANDARD,

  /**
   * The PostgreSQL dialect in indexes, partition keys and other definitions whose results were
   * stored. Values that share a type had a common scale and padding there.
   */
  COMMON_FORMS,

  /** The PostgreSQL dialect, where TO_CHAR showed all digits of a double in a table. */
  IN_TABLE,

  /** The PostgreSQL dialect in views and functions. */
  POSTGRESQL;

  /** Those of a text with its binding. Texts from before dialects were recorded are standard. */
  static Semantics of(StoredText text, @Nullable Binding binding, Catalog catalog) {
    if (binding == null || !binding.isMarkedAsPostgres()) {
      return STANDARD;
    }
    if (catalog.table(text.ownerId()) == null) {
      return POSTGRESQL;
    }
    return binding.uses(MixedCluster.OWN_FORMS) || text.kind() == StoredText.Kind.MATERIALIZED_VIEW
        ? IN_TABLE
        : COMMON_FORMS;
  }

  /** Whether it has the differences of another. */
  boolean includes(Semantics other) {
    return compareTo(other) <= 0;
  }
}

package io.phenixdb.storage.catalog;

/** The dialect that a {@link Binding} has before the migration of definitions. Names are stored. */
public enum Dialect {
  STANDARD,
  POSTGRESQL
}

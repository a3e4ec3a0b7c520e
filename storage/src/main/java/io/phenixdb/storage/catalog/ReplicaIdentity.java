package io.phenixdb.storage.catalog;

import org.jspecify.annotations.Nullable;

/**
 * What identifies the rows of a table in logical replication. Immutable.
 *
 * @param key the name of the unique key for {@link Kind#INDEX}; null after that key was dropped
 */
public record ReplicaIdentity(long tableId, Kind kind, @Nullable String key) {
  /** The forms of REPLICA IDENTITY. */
  public enum Kind {
    DEFAULT,
    FULL,
    NOTHING,
    INDEX;

    /** The letter in {@code pg_class.relreplident}. */
    public char letter() {
      return Character.toLowerCase(name().charAt(0));
    }
  }

  /** The key that identifies rows, or null if there is none. */
  public @Nullable KeyDefinition keyOf(TableDefinition table) {
    return switch (kind) {
      case DEFAULT -> table.primaryKey();
      case FULL, NOTHING -> null;
      case INDEX ->
          table.declaredKeys().stream()
              .filter(each -> each.name().equals(key) && isUsable(each, table))
              .findAny()
              .orElse(null);
    };
  }

  /** Whether a key can identify rows: it has no expression, no condition and no nullable column. */
  public static boolean isUsable(KeyDefinition key, TableDefinition table) {
    return key.columns().stream()
        .map(table.columns()::get)
        .noneMatch(column -> column.isHidden() || column.nullable());
  }

  /** The identity after a change of its table, which may rename or drop its key. */
  ReplicaIdentity after(TableDefinition before, TableDefinition table) {
    if (kind != Kind.INDEX || (keyOf(table) != null)) {
      return this;
    }
    KeyDefinition old = keyOf(before);
    return new ReplicaIdentity(
        tableId,
        kind,
        table.declaredKeys().stream()
            .filter(each -> old != null && each.columns().equals(old.columns()))
            .map(KeyDefinition::name)
            .filter(name -> before.keys().stream().noneMatch(each -> each.name().equals(name)))
            .findAny()
            .orElse(null));
  }
}

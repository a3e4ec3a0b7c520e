package io.phenixdb.executor.system.directory;

import io.phenixdb.planner.catalog.system.ObjectIds;

/**
 * An object that has no id, so that its OID is a hash of its name.
 *
 * @param ownerId the id of its table or domain; 0 for a schema
 */
public record NamedObject(Kind kind, long ownerId, String name) {
  /** What it is. */
  public enum Kind {
    SCHEMA("pg_namespace"),
    KEY_INDEX("pg_class"),
    KEY("pg_constraint"),
    FOREIGN_KEY("pg_constraint"),
    CHECK("pg_constraint"),
    POLICY("pg_policy");

    /** The system table in which its OID must be unique. */
    final String table;

    Kind(String table) {
      this.table = table;
    }
  }

  long hash(int attempt) {
    return ObjectIds.named(ownerId, name, attempt);
  }
}

package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.protocol.WireName;
import org.jspecify.annotations.Nullable;

/** A change of the catalog that concerns logical replication. */
public sealed interface ReplicationChange {
  /** Adds a publication, or replaces the one with its id. */
  @WireName("PutPublication")
  record PutPublication(Publication publication) implements ReplicationChange {}

  @WireName("DropPublication")
  record DropPublication(long publicationId) implements ReplicationChange {}

  @WireName("SetIdentity")
  record SetIdentity(ReplicaIdentity identity) implements ReplicationChange {}

  /** Adds a slot, or replaces the one with its name. */
  @WireName("PutSlot")
  record PutSlot(ReplicationSlot slot) implements ReplicationChange {}

  @WireName("DropSlot")
  record DropSlot(String name) implements ReplicationChange {}

  /** Changes nothing. It tells the change feed that TRUNCATE has removed the rows of a table. */
  @WireName("Truncated")
  record Truncated(long tableId) implements ReplicationChange {}

  /** The id of the table if a change is a {@link Truncated}, or else null. */
  static @Nullable Long truncatedTable(CatalogChange change) {
    return change instanceof CatalogChange.Replicate(Truncated truncated)
        ? truncated.tableId()
        : null;
  }

  /** The change as a transaction takes it. */
  default CatalogChange change() {
    return new CatalogChange.Replicate(this);
  }
}

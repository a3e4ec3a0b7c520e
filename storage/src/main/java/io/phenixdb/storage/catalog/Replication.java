package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a catalog that concerns logical replication. Immutable.
 *
 * @param publications in the order of their names
 * @param identities those that are not the default
 * @param slots in the order of their names
 */
public record Replication(
    List<Publication> publications, List<ReplicaIdentity> identities, List<ReplicationSlot> slots) {
  /** That of a new database. */
  public static final Replication NONE = new Replication(List.of(), List.of(), List.of());

  public Replication {
    publications = List.copyOf(publications);
    identities = List.copyOf(identities);
    slots = List.copyOf(slots);
  }

  /** The publication with a name, or null. */
  public @Nullable Publication publication(String name) {
    return find(publications, each -> each.name().equals(name));
  }

  /** The publication with an id, or null. */
  public @Nullable Publication publication(long id) {
    return find(publications, each -> each.id() == id);
  }

  /** The publications that have a table. */
  public List<Publication> publicationsOf(TableDefinition table) {
    return publications.stream().filter(each -> each.has(table)).toList();
  }

  /** The replica identity of a table. */
  public ReplicaIdentity identity(long tableId) {
    return find(identities, each -> each.tableId() == tableId) instanceof ReplicaIdentity set
        ? set
        : new ReplicaIdentity(tableId, ReplicaIdentity.Kind.DEFAULT, null);
  }

  /** The slot with a name, or null. */
  public @Nullable ReplicationSlot slot(String name) {
    return find(slots, each -> each.name().equals(name));
  }

  private static <T> @Nullable T find(List<T> all, Predicate<T> wanted) {
    return all.stream().filter(wanted).findAny().orElse(null);
  }

  /** The state after a change in a catalog. */
  Replication after(ReplicationChange change, CatalogEditor catalog) {
    return switch (change) {
      case ReplicationChange.PutPublication(var put) -> {
        if (publication(put.name()) instanceof Publication other && other.id() != put.id()) {
          throw new DatabaseException(
              SqlState.DUPLICATE_OBJECT, "publication \"" + put.name() + "\" already exists");
        }
        List<Long> tables =
            put.tableIds().stream().filter(id -> catalog.tables.get(id) != null).toList();
        yield withPublications(
            Stream.concat(otherPublications(put.id()), Stream.of(put.withTables(tables))));
      }
      case ReplicationChange.DropPublication(long id) -> {
        catalog.forget(SecuredObject.of(SecuredObject.Kind.PUBLICATION, id));
        yield withPublications(otherPublications(id));
      }
      case ReplicationChange.SetIdentity(var identity) -> {
        var _ = catalog.requireTable(identity.tableId());
        yield with(identity);
      }
      case ReplicationChange.PutSlot(var slot) ->
          withSlots(Stream.concat(otherSlots(slot.name()), Stream.of(slot)));
      case ReplicationChange.DropSlot(String name) -> withSlots(otherSlots(name));
      case ReplicationChange.Truncated _ -> this;
    };
  }

  /** The state after a table was altered. */
  Replication afterAltering(TableDefinition before, TableDefinition table) {
    ReplicaIdentity identity = identity(table.id());
    return identity.key() == null ? this : with(identity.after(before, table));
  }

  /** The state after a table was dropped. */
  Replication without(long tableId) {
    return with(new ReplicaIdentity(tableId, ReplicaIdentity.Kind.DEFAULT, null))
        .withPublications(
            publications.stream()
                .map(each ->
                    each.withTables(
                        each.tableIds().stream().filter(id -> id != tableId).toList())));
  }

  private Stream<Publication> otherPublications(long id) {
    return publications.stream().filter(each -> each.id() != id);
  }

  private Stream<ReplicationSlot> otherSlots(String name) {
    return slots.stream().filter(each -> !each.name().equals(name));
  }

  private Replication withPublications(Stream<Publication> all) {
    return new Replication(
        all.sorted(Comparator.comparing(Publication::name)).toList(), identities, slots);
  }

  private Replication withSlots(Stream<ReplicationSlot> all) {
    return new Replication(
        publications, identities, all.sorted(Comparator.comparing(ReplicationSlot::name)).toList());
  }

  private Replication with(ReplicaIdentity identity) {
    return new Replication(
        publications,
        Stream.concat(
                identities.stream().filter(each -> each.tableId() != identity.tableId()),
                Stream.of(identity))
            .filter(each -> each.kind() != ReplicaIdentity.Kind.DEFAULT)
            .toList(),
        slots);
  }
}

package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Publication;
import io.phenixdb.storage.catalog.ReplicaIdentity;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A published table as it was at one commit. The change feed stores it with the changes, so that a
 * reader that is behind needs no old catalog. Immutable.
 *
 * @param former set if the commit has changed what identifies a row; it describes the removed rows
 * @param truncated whether TRUNCATE has removed all earlier rows
 * @param publications those that have the table, without their tables
 * @param readers the roles that own the table or were granted SELECT
 */
public record PublishedTable(
    Shape shape,
    @Nullable Shape former,
    boolean truncated,
    List<Publication> publications,
    List<String> readers,
    boolean rowSecurity) {

  /**
   * The name, the columns and the keys of a table, and what identifies its rows.
   *
   * @param key the ordinals of the identifying columns; empty if the whole row identifies it
   */
  public record Shape(TableDefinition table, ReplicaIdentity.Kind identity, List<Integer> key) {
    private static Shape of(TableDefinition table, Catalog catalog) {
      ReplicaIdentity identity = catalog.replication().identity(table.id());
      TableDefinition bare =
          new TableDefinition(
              table.id(),
              table.name(),
              table.columns().stream()
                  .map(column -> column.withDefault(null).withComment(null))
                  .toList(),
              table.primaryKey(),
              table.uniqueKeys(),
              List.of(),
              List.of(),
              null,
              null);
      return identity.keyOf(table) instanceof KeyDefinition key
              && key.columns().stream().map(table.columns()::get).allMatch(Shape::isSent)
          ? new Shape(bare, identity.kind(), key.columns())
          : new Shape(bare, ReplicaIdentity.Kind.FULL, List.of());
    }

    private static boolean isSent(ColumnDefinition column) {
      return !column.isHidden() && !column.isGenerated();
    }

    /** The ordinals of the columns that clients get. */
    public List<Integer> sentColumns() {
      return IntStream.range(0, table.columns().size())
          .filter(ordinal -> isSent(table.columns().get(ordinal)))
          .boxed()
          .toList();
    }

    private List<Integer> identifyingIds() {
      return (key.isEmpty() ? sentColumns() : key)
          .stream().map(ordinal -> table.columns().get(ordinal).id()).toList();
    }
  }

  /** A table at a commit, between the catalogs before and after it; null unless it is published. */
  public static @Nullable PublishedTable of(
      TableDefinition table, Catalog before, Catalog after, boolean truncated) {
    List<Publication> publications = after.replication().publicationsOf(table);
    if (publications.isEmpty()) {
      return null;
    }
    Shape shape = Shape.of(table, after);
    Shape former =
        before.table(table.id()) instanceof TableDefinition old ? Shape.of(old, before) : shape;
    SecuredObject object = SecuredObject.of(SecuredObject.Kind.TABLE, table.id());
    return new PublishedTable(
        shape,
        former.identifyingIds().equals(shape.identifyingIds()) ? null : former,
        truncated,
        publications.stream().map(each -> each.withTables(List.of())).toList(),
        Stream.concat(
                Stream.of(after.access().owner(object)),
                after.access().on(object).grants().stream()
                    .filter(grant -> grant.privilege() == Privilege.SELECT)
                    .map(PrivilegeGrant::grantee))
            .toList(),
        after.rowPolicies().security(table.id()).enabled());
  }
}

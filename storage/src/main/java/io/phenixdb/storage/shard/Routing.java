package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.transaction.Branches;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The routers of one transaction, and what it has assumed about the places of rows. Confined to the
 * transaction's thread.
 */
final class Routing {
  private final Supplier<Branches> branches;
  private final Routers routers;

  /** The committed catalog under which each table was first relied on. */
  private final Map<Long, CatalogVersion> reliedOn = new HashMap<>();

  private final Set<Long> written = new HashSet<>();

  Routing(Supplier<Branches> branches, Routers routers) {
    this.branches = branches;
    this.routers = routers;
  }

  /** The router of a table for reading the snapshot. */
  Router of(TableDefinition table) {
    return routers.of(table, branches.get().catalog());
  }

  /** The router of a table for work that is valid only while the table's distribution stays. */
  Router relyingOn(TableDefinition table) {
    CatalogVersion committed = branches.get().committedCatalog();
    TableDefinition owner = committed.ownerOfHistory(table.id());
    reliedOn.putIfAbsent(owner == null ? table.id() : owner.id(), committed);
    return of(table);
  }

  /** The same for a writer, after its intention lock. */
  Router writing(TableDefinition table) {
    return writing(table, false);
  }

  /** The same; {@code isLast} says that the write is to one shard, and the commit follows it. */
  Router writing(TableDefinition table, boolean isLast) {
    if (!isLast || !branches.get().mayLockOneShardAlone()) {
      branches.get().lockAtHome(table, LockStrength.EXCLUSIVE);
    }
    written.add(table.id());
    return relyingOn(table);
  }

  /** Forgets the work so far. */
  void clear() {
    written.clear();
    reliedOn.clear();
  }

  /** Raises 40001 if the newest catalog contradicts the transaction's assumptions. */
  void validate(CatalogVersion latest) {
    CatalogVersion base = branches.get().committedCatalog();
    boolean changesCatalog = branches.get().catalog().version() != base.version();
    if (latest.version() > base.version() && !changesCatalog) {
      require(branches.get().lastShard() <= latest.sharding().groupCount());
    }
    if (changesCatalog && latest.version() != base.version()) {
      // It stays with its own catalog, and so with the old place of every table.
      require(base.sharding().layout().equals(latest.sharding().layout()));
      latest
          .sharding()
          .distributions()
          .forEach(each -> require(keepsPlaces(each.tableId(), base, latest)));
    }
    reliedOn.forEach((tableId, then) -> {
      if (then.version() != latest.version() && then.table(tableId) != null) {
        require(
            keepsPlaces(tableId, then, latest)
                && (!written.contains(tableId)
                    || references(then, tableId).containsAll(references(latest, tableId))));
      }
    });
  }

  /** The rows of a new foreign key may be on shards that the transaction has not consulted. */
  private static Set<ForeignKeyDefinition> references(CatalogVersion catalog, long tableId) {
    return catalog.childrenOf(tableId).stream()
        .flatMap(child -> child.foreignKeys().stream())
        .filter(key -> key.referencedTableId() == tableId)
        .collect(Collectors.toSet());
  }

  /** The end of a move changes no place. */
  private static boolean keepsPlaces(long tableId, CatalogVersion before, CatalogVersion after) {
    Distribution was = before.sharding().of(tableId);
    Distribution is = after.sharding().of(tableId);
    if (is == null || before.table(tableId) == null) {
      return true;
    }
    return was != null
        && (is.equals(was) || is.equals(was.settled()))
        && before.sharding().groups().equals(after.sharding().groups());
  }

  private static void require(boolean unchanged) {
    if (!unchanged) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "a concurrent transaction has changed the shards, or the distribution or foreign keys of a table; run the transaction again");
    }
  }
}

package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Moves rows between storage tiers and applies retention. Thread-safe. */
public interface TierControl {
  /**
   * Moves rows to a tier: copy, verify, swap in the manifest, delete. Online and crash-safe.
   *
   * @param rowIds committed rows of the table; rows that are there already are left alone
   * @param reason for {@code sys.tier_moves}
   * @param progress called with the number of rows moved so far
   * @return rows moved
   */
  long moveTo(
      TableDefinition table,
      RowIdSet rowIds,
      TierPlace target,
      String reason,
      LongConsumer progress);

  /** Moves rows to one of the three tiers. */
  default long moveToTier(
      TableDefinition table, RowIdSet rowIds, Tier tier, LongConsumer progress) {
    return moveTo(table, rowIds, TierPlace.of(tier), "ALTER TABLE ... SET TIER", progress);
  }

  /**
   * Makes the folder of a user-defined tier, before it is in the catalog.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 0A000 in memory, 58030 where there can be
   *     no such folder
   */
  void prepareTier(TierDefinition tier);

  /** Raises 2BP01 if a user-defined tier holds rows. */
  void requireEmptyTier(String name);

  /**
   * Applies the TIERING clauses and the tier policies of all tables as of now; returns rows moved
   * or deleted. A background thread does so too, but moves rows by their age in batches.
   */
  long applyTierPolicies();

  /**
   * Says who applies tier policies, whose conditions are SQL: it moves rows by {@link #moveTo} and
   * returns how many.
   */
  void policiesAreAppliedBy(LongSupplier policies);

  /**
   * Says who applies the rules of tables to the rows that retention changes through foreign keys.
   */
  void retentionAppliesRules(RowRules rules);

  /**
   * Puts rows that are read often into segments of their own, as far as that pays by now, whether
   * {@code adaptive_placement} is on or not. A background thread does it too where it is on.
   *
   * @return rows that were rewritten
   */
  long placeByHeat();

  /** The storage of a table, one for each engine that keeps its rows; none for an unknown table. */
  List<TableStorage> storageOf(long tableId);

  /** The segments of a table on each of its shards, also those on other nodes. */
  default List<MovableSegments> movableSegments(long tableId) {
    return List.copyOf(storageOf(tableId));
  }
}

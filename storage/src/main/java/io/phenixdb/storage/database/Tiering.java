package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.TableUpkeep;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.RowMove;
import io.phenixdb.storage.table.TableStore;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Moves between tiers as statements and policies ask for them, on one machine or a cluster.
 * Thread-safe.
 */
final class Tiering {
  private final StorageDatabase.Parts parts;
  private final TierMover mover;
  private final AgeRules ageRules;
  private final @Nullable SharedMoves shared;
  private volatile LongSupplier policies = () -> 0;
  private volatile ToLongFunction<RowMove> ageMoves = move -> move(move, rows -> {});

  Tiering(StorageDatabase.Parts parts, MoveLog moves, TableUpkeep upkeep) {
    this.parts = parts;
    StorageOptions options = parts.options();
    this.mover =
        new TierMover(
            parts.state(), parts.checkpointer(), options.segmentRows(), options.clock(), moves);

    this.ageRules =
        new AgeRules(parts.state(), parts.transactions(), this::moveByAge, upkeep, options.clock());
    this.shared = parts.log().isShared() ? new SharedMoves(parts, mover::moveFrozen) : null;
  }

  /** As {@link StorageEngine#moveTo}. */
  long move(RowMove move, LongConsumer progress) {
    // CREATE TIER prepares the location for shard 0 alone.
    parts.state().published().catalog().tiers().stream()
        .filter(tier -> tier.place().equals(move.target()))
        .forEach(parts.depot()::prepareIfAbsent);
    return shared == null ? mover.move(move, progress) : shared.moveEverywhere(move, progress);
  }

  void retentionAppliesRules(RowRules rules) {
    ageRules.setRowRules(rules);
  }

  /** Says who moves the rows that are due by their age, which may be on other shards. */
  void ageMovesAreMadeBy(ToLongFunction<RowMove> other) {
    ageMoves = other;
  }

  void policiesAreAppliedBy(LongSupplier other) {
    policies = other;
  }

  /** As {@link StorageEngine#applyTierPolicies}. */
  long applyPolicies(AgeRules.Moves moves) {
    if (shared != null) {
      shared.retry();
    }
    if (parts.shard().number() > 0 || (!mayWrite() && parts.transactions().isCoordinated())) {
      return 0; // The leader of shard 0 does it for all shards.
    }
    return ageRules.apply(moves) + (mayWrite() ? policies.getAsLong() : 0);
  }

  private boolean mayWrite() {
    return !parts.options().readOnly() && parts.log().isLeading();
  }

  /** Followers go by the age too: their leader may be of a release that replicates no moves. */
  private long moveByAge(RowMove move) {
    return mayWrite() ? ageMoves.applyAsLong(move) : mover.move(move, rows -> {});
  }

  /** Raises 2BP01 if a user-defined tier holds rows. */
  void requireEmpty(String name) {
    for (TableDefinition table : parts.state().published().catalog().storedTables()) {
      TableStore store = parts.state().table(table.id());
      if (store != null
          && store.segments().stream()
              .anyMatch(segment -> segment.place().name().equalsIgnoreCase(name))) {
        throw new DatabaseException(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "tier "
                + name
                + " holds rows of table "
                + table.name()
                + "; move them with ALTER TABLE ... SET TIER first");
      }
    }
  }
}

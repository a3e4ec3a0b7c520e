package io.phenixdb.storage.delta;

import static java.util.Objects.requireNonNull;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/**
 * The part of one engine in the memory for new rows, which all databases of a server and their
 * shards share. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality")
public final class HotShare {
  private final Set<HotShare> all;

  /** The same object for the shards of one database. */
  private final Object database;

  private volatile @Nullable HotBudget budget;

  /** The part of the first engine. */
  public HotShare() {
    this(new CopyOnWriteArraySet<>(), new Object());
  }

  private HotShare(Set<HotShare> all, Object database) {
    this.all = all;
    this.database = database;
  }

  /** A part for another shard of the same database. */
  public HotShare sibling() {
    return new HotShare(all, database);
  }

  /** A part for another database. */
  public HotShare ofAnotherDatabase() {
    return new HotShare(all, new Object());
  }

  /** The database has closed; the memory of its shards counts no more. */
  public void leave() {
    all.removeIf(share -> share.database == database);
  }

  void join(HotBudget own) {
    budget = own;
    all.add(this);
  }

  private HotBudget budget() {
    return requireNonNull(budget);
  }

  /** The bytes that the other engines use. */
  long usedByOthers() {
    long bytes = 0;
    for (HotShare share : all) {
      bytes += share == this ? 0 : share.budget().usedBytes();
    }
    return bytes;
  }

  /** The bytes that the other databases would give back at a checkpoint. */
  long freezableElsewhere() {
    long bytes = 0;
    for (HotShare share : all) {
      bytes += share.database == database ? 0 : share.budget().freezableBytes();
    }
    return bytes;
  }

  /**
   * This engine's part of a limit for the keys of its database: all that the other shards leave,
   * and at least an equal part.
   */
  long keyLimit(long databaseBytes) {
    long ofOthers = 0;
    int shards = 1;
    for (HotShare share : all) {
      if (share != this && share.database == database) {
        ofOthers += share.budget().keyBytes();
        shards++;
      }
    }
    return Math.max(databaseBytes / shards, databaseBytes - ofOthers);
  }

  /** The engine of another database that would give back the most. */
  Optional<HotBudget> fullestElsewhere() {
    return all.stream()
        .filter(share -> share.database != database)
        .map(HotShare::budget)
        .max(Comparator.comparingLong(HotBudget::freezableBytes));
  }

  /** The budgets of the other engines. */
  List<HotBudget> others() {
    return all.stream().filter(share -> share != this).map(HotShare::budget).toList();
  }
}

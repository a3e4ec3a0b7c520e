package io.phenixdb.torture.shard;

import java.util.Random;

/** Transactions on accounts and items whose keys are chosen uniformly. */
enum Workload {
  /** Reads one row by its key. */
  READ,
  /** Updates one row by its key. */
  UPDATE,
  /** Updates two rows and commits, in three requests. */
  TRANSFER,
  /** Finds the ten nearest vectors in all groups. */
  SEARCH,
  /** Looks a vertex up, has every group confirm the cached graph, and walks two hops in it. */
  HOPS,
  /** 80 % reads, 15 % updates and 5 % transfers. */
  MIXED;

  /** Whether a transaction asks every group. */
  boolean fansOut() {
    return this == SEARCH || this == HOPS;
  }

  /** The kind of the next transaction, which is never {@link #MIXED}. */
  Workload next(Random random) {
    if (this != MIXED) {
      return this;
    }
    int percent = random.nextInt(100);
    return percent < 80 ? READ : percent < 95 ? UPDATE : TRANSFER;
  }
}

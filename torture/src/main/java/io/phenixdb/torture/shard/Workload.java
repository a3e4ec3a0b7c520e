package io.phenixdb.torture.shard;

import java.util.Random;

/** Transactions on accounts whose keys are chosen uniformly. */
enum Workload {
  /** Reads one row by its key. */
  READ,
  /** Updates one row by its key. */
  UPDATE,
  /** Updates two rows and commits, in three requests. */
  TRANSFER,
  /** 80 % reads, 15 % updates and 5 % transfers. */
  MIXED;

  /** The kind of the next transaction, which is never {@link #MIXED}. */
  Workload next(Random random) {
    if (this != MIXED) {
      return this;
    }
    int percent = random.nextInt(100);
    return percent < 80 ? READ : percent < 95 ? UPDATE : TRANSFER;
  }
}

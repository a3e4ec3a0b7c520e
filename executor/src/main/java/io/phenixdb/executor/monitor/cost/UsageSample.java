package io.phenixdb.executor.monitor.cost;

import java.util.Map;

/**
 * The usage of a database at one time.
 *
 * @param freeBytes on the disk of its directory; {@link #NO_DISK} for a database in memory
 */
public record UsageSample(long atMillis, long freeBytes, Map<Account, Usage> accounts) {
  /** The free bytes of a database that has no directory. */
  public static final long NO_DISK = -1;

  /** The sum over the accounts. */
  public Usage total() {
    return Usage.sum(accounts.values());
  }
}

package io.phenixdb.storage.transaction.lock;

import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockWait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Takes the locks of several tables for a schema change, without a deadlock with an application
 * that writes them in another order. While it has some, it waits for the next one only briefly. If
 * that fails, it releases them and begins again with that one, and with twice the patience.
 * Stateless.
 */
public final class JointLocks {
  private JointLocks() {}

  /** Takes them all. */
  public static void take(
      LockTable table, Map<Claim, LockMode> wanted, LockHolder holder, LockWait wait) {
    List<Map.Entry<Claim, LockMode>> missing = new ArrayList<>(wanted.entrySet());
    missing.removeIf(lock -> table.holds(lock.getKey(), holder, lock.getValue()));
    long patienceMillis = Yielding.FIRST_PATIENCE_MILLIS;
    int taken = 0;
    while (taken < missing.size()) {
      Claim claim = missing.get(taken).getKey();
      LockMode mode = missing.get(taken).getValue();
      long start = System.nanoTime();
      if (taken == 0) {
        table.takeYielding(claim, holder, mode, wait);
        taken++;
      } else if (table.takeTentatively(claim, holder, mode, wait, patienceMillis)) {
        taken++;
      } else {
        // A victim may be granted its lock before it wakes up.
        missing
            .subList(0, taken + 1)
            .forEach(lock -> table.release(lock.getKey(), holder, lock.getValue()));
        Collections.rotate(missing, -taken);
        taken = 0;
        patienceMillis =
            Math.max(patienceMillis, 2 * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
      }
    }
  }
}

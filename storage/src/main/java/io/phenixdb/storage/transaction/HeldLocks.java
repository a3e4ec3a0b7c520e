package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The locks that a transaction holds without having written: rows FOR SHARE, and tables. Confined
 * to the transaction's thread.
 */
final class HeldLocks {
  /** Immutable while empty, since most transactions never add a lock. */
  private Map<LockStrength, Set<Claim>> claims = Map.of();

  /** What was added since the first savepoint, the latest first. */
  private @Nullable Added added;

  private int savepoint;

  private record Added(
      int savepoint, Claim claim, LockStrength strength, @Nullable Added earlier) {}

  void markSavepoint(int number) {
    savepoint = number;
  }

  /** Removes what was added since a savepoint, or all for 0. */
  void removeSince(int number) {
    if (number == 0) {
      clear();
    }
    for (; added != null && added.savepoint >= number; added = added.earlier) {
      of(added.strength).remove(added.claim);
    }
  }

  void add(Claim claim, LockStrength strength) {
    if (claims.isEmpty()) {
      claims = new EnumMap<>(LockStrength.class);
    }
    if (claims.computeIfAbsent(strength, key -> new HashSet<>()).add(claim) && savepoint > 0) {
      added = new Added(savepoint, claim, strength, added);
    }
  }

  void clear() {
    added = null;
    claims = Map.of();
  }

  Set<Claim> of(LockStrength strength) {
    return claims.getOrDefault(strength, Set.of());
  }

  boolean isEmpty() {
    return claims.isEmpty();
  }
}

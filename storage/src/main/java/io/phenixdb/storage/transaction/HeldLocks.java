package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.lock.Claim;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What a transaction has locked without writing it: rows FOR SHARE, and tables. Confined to the
 * transaction's thread.
 */
final class HeldLocks {
  /** Immutable while empty, since most transactions never add a lock. */
  private Map<LockStrength, Set<Claim>> claims = Map.of();

  void add(Claim claim, LockStrength strength) {
    if (claims.isEmpty()) {
      claims = new EnumMap<>(LockStrength.class);
    }
    claims.computeIfAbsent(strength, key -> new HashSet<>()).add(claim);
  }

  void clear() {
    claims = Map.of();
  }

  Set<Claim> of(LockStrength strength) {
    return claims.getOrDefault(strength, Set.of());
  }

  boolean isEmpty() {
    return claims.isEmpty();
  }
}

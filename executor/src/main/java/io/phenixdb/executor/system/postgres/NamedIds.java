package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;

/** Gives OIDs to one kind of objects that the catalog knows by name alone. Confined to a thread. */
final class NamedIds {
  private final Set<Long> taken = new HashSet<>();

  /** The OID of an object: the same each time, unless two names of the kind have one number. */
  long of(long ownerId, String name) {
    return firstFree(attempt -> ObjectIds.named(ownerId, name, attempt));
  }

  /** The same for a built-in object. */
  long of(ObjectIds.BuiltIn range, String name) {
    return firstFree(attempt -> range.named(name, attempt));
  }

  /** A supplier of OIDs for one kind of objects that a relation has from others, by name. */
  static ToLongFunction<String> inheritedBy(long relationId) {
    NamedIds ids = new NamedIds();
    return name -> ids.firstFree(attempt -> ObjectIds.inherited(relationId, name, attempt));
  }

  private long firstFree(IntToLongFunction candidates) {
    int attempt = 0;
    while (!taken.add(candidates.applyAsLong(attempt))) {
      attempt++;
    }
    return candidates.applyAsLong(attempt);
  }
}

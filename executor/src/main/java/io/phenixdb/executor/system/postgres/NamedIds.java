package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import java.util.HashSet;
import java.util.Set;

/** Gives OIDs to one kind of objects that the catalog knows by name alone. Confined to a thread. */
final class NamedIds {
  private final Set<Long> taken = new HashSet<>();

  /** The OID of an object: the same each time, unless two names of the kind have one number. */
  long of(long ownerId, String name) {
    int attempt = 0;
    long oid = ObjectIds.named(ownerId, name, attempt);
    while (!taken.add(oid)) {
      oid = ObjectIds.named(ownerId, name, ++attempt);
    }
    return oid;
  }
}

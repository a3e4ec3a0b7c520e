package io.phenixdb.storage.shard.distributed;

import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/**
 * The names of this node's callers in the lock tables of all nodes. Names sort by age. A caller
 * gets a new one after a commit, as soon as it has no other transaction open. Thread-safe.
 */
final class CallerNames {
  private final Supplier<String> fresh;
  private final Map<Object, Name> names = new WeakHashMap<>();

  /** Names from a source that gives ever greater ones. */
  CallerNames(Supplier<String> fresh) {
    this.fresh = fresh;
  }

  /** The name for one more transaction of a caller. */
  synchronized Name acquire(Object caller) {
    Name name = names.get(caller);
    if (name == null || (name.hasCommitted && name.transactions == 0)) {
      name = new Name(fresh.get());
      names.put(caller, name);
    }
    name.transactions++;
    return name;
  }

  /** A transaction no longer uses a name. */
  synchronized void release(Name name, boolean committed) {
    name.transactions--;
    name.hasCommitted |= committed;
  }

  /** A name and its use. */
  static final class Name {
    final String text;
    private int transactions;
    private boolean hasCommitted;

    private Name(String text) {
      this.text = text;
    }
  }
}

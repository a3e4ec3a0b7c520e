package io.phenixdb.storage.transaction.lock;

import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The holders of an uncontended SHARE lock, as an immutable list. */
record Sharers(LockHolder holder, @Nullable Sharers next) implements LockTable.Entry {
  boolean anyMatch(Predicate<LockHolder> test) {
    for (Sharers each = this; each != null; each = each.next) {
      if (test.test(each.holder)) {
        return true;
      }
    }
    return false;
  }

  /** The others, or null if there are none. */
  @Nullable Sharers without(LockHolder leaving) {
    Sharers left = null;
    for (Sharers each = this; each != null; each = each.next) {
      if (each.holder != leaving) {
        left = new Sharers(each.holder, left);
      }
    }
    return left;
  }

  void forEach(Consumer<LockHolder> action) {
    for (Sharers each = this; each != null; each = each.next) {
      action.accept(each.holder);
    }
  }
}

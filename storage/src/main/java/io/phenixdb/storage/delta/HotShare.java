package io.phenixdb.storage.delta;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/** The part of one engine in the memory for new rows that several engines share. Thread-safe. */
public final class HotShare {
  private final Set<HotShare> all;
  private volatile @Nullable HotBudget budget;

  /** The part of the first engine. */
  public HotShare() {
    this(new CopyOnWriteArraySet<>());
  }

  private HotShare(Set<HotShare> all) {
    this.all = all;
  }

  /** A part for another engine. */
  public HotShare sibling() {
    return new HotShare(all);
  }

  /** The engine has closed; its memory counts no more. */
  public void leave() {
    all.remove(this);
  }

  void join(HotBudget own) {
    budget = own;
    all.add(this);
  }

  /** The bytes that the other engines use. */
  @SuppressWarnings("ReferenceEquality")
  long usedByOthers() {
    long bytes = 0;
    for (HotShare share : all) {
      bytes += share == this ? 0 : requireNonNull(share.budget).usedBytes();
    }
    return bytes;
  }

  /** The budgets of the other engines. */
  @SuppressWarnings("ReferenceEquality")
  List<HotBudget> others() {
    return all.size() < 2
        ? List.of()
        : all.stream()
            .filter(share -> share != this)
            .map(share -> requireNonNull(share.budget))
            .toList();
  }
}

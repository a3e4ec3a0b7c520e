package io.phenixdb.storage.delta;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The part of one engine in the memory for new rows that several engines share. Thread-safe. */
public final class HotShare {
  private final Set<HotShare> all;
  private volatile @Nullable HotBudget budget;

  /** The part of the first engine. */
  public HotShare() {
    this(ConcurrentHashMap.newKeySet());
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

package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Batches of the change feed that are read on each access. Confined to one thread. */
public final class LazyBatches extends AbstractList<ChangedRows> {
  private final List<Supplier<ChangedRows>> batches;
  private final long rows;

  LazyBatches(List<Supplier<ChangedRows>> batches, long rows) {
    this.rows = rows;
    this.batches = batches;
  }

  /** Some batches with so many rows together, which a function reads by their positions. */
  public static List<ChangedRows> of(int count, long rows, IntFunction<ChangedRows> read) {
    return new LazyBatches(
        IntStream.range(0, count)
            .<Supplier<ChangedRows>>mapToObj(index -> () -> read.apply(index))
            .toList(),
        rows);
  }

  /** Concatenates lists without reading their batches. */
  public static List<ChangedRows> concat(List<List<ChangedRows>> lists) {
    List<Supplier<ChangedRows>> all = new ArrayList<>();
    for (List<ChangedRows> list : lists) {
      IntStream.range(0, list.size()).forEach(index -> all.add(() -> list.get(index)));
    }
    return new LazyBatches(all, lists.stream().mapToLong(LazyBatches::countRows).sum());
  }

  /** Counts the rows of any list without reading batches from the feed. */
  public static long countRows(List<ChangedRows> list) {
    return list instanceof LazyBatches lazy
        ? lazy.rows
        : list.stream().mapToLong(batch -> batch.rows().size()).sum();
  }

  @Override
  public ChangedRows get(int index) {
    return batches.get(index).get();
  }

  @Override
  public int size() {
    return batches.size();
  }
}

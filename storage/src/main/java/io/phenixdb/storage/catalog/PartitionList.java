package io.phenixdb.storage.catalog;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.runtime.collection.ListEdit;
import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one level in the order of their creation. Versions share structure, so that
 * finding, adding or removing one takes logarithmic time. Immutable.
 */
final class PartitionList extends AbstractList<Partition> {
  private static final PartitionList EMPTY =
      new PartitionList(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty(), null);

  /** By a number that grows with each added partition. */
  private final PersistentMap<Long, Partition> byNumber;

  private final PersistentMap<Long, Long> numberOfView;
  private final PersistentMap<Long, Partition> special;

  /** Built on first use, and passed on to later versions. Races are harmless: it is immutable. */
  private @Nullable BoundIndex bounds;

  private PartitionList(
      PersistentMap<Long, Partition> byNumber,
      PersistentMap<Long, Long> numberOfView,
      PersistentMap<Long, Partition> special,
      @Nullable BoundIndex bounds) {
    this.byNumber = byNumber;
    this.numberOfView = numberOfView;
    this.special = special;
    this.bounds = bounds;
  }

  static PartitionList of(List<Partition> partitions) {
    return partitions instanceof PartitionList list ? list : EMPTY.withAll(partitions);
  }

  /**
   * Other partitions, which share structure with these if they differ by removing or appending
   * some.
   */
  PartitionList changedTo(List<Partition> others) {
    if (others instanceof PartitionList list) {
      return list;
    }
    ListEdit<Partition> edit = ListEdit.between(this, others);
    if (2 * edit.removed().size() > size()
        || (!edit.added().isEmpty() && edit.start() + edit.removed().size() < size())) {
      return of(others);
    }
    PartitionList rest = this;
    for (Partition each : edit.removed()) {
      rest = rest.with(each.viewId(), null);
    }
    return rest.withAll(edit.added());
  }

  private PartitionList withAll(List<Partition> added) {
    PartitionList all = this;
    for (Partition each : added) {
      all = all.with(each.viewId(), each);
    }
    return all;
  }

  /** With the partition of a view replaced or appended; null removes it. */
  PartitionList with(long viewId, @Nullable Partition partition) {
    Long number = numberOfView.getOrDefault(viewId, isEmpty() ? 0 : byNumber.lastKey() + 1);
    BoundIndex index = bounds;
    if (index != null && byNumber.get(number) instanceof Partition old) {
      index = index.with(old, false);
    }
    boolean isSpecial =
        partition != null
            && (partition.isDefault()
                || Stream.concat(partition.values().stream(), partition.to().stream())
                    .anyMatch(BoundKey::hasUserType)
                || partition.partitioning() != null
                || !partition.checks().isEmpty()
                || !partition.notNull().isEmpty());
    return new PartitionList(
        byNumber.with(number, partition),
        numberOfView.with(viewId, partition == null ? null : number),
        special.with(number, isSpecial ? partition : null),
        index == null || partition == null ? index : index.with(partition, true));
  }

  @Nullable Partition ofView(long viewId) {
    return numberOfView.get(viewId) instanceof Long number ? byNumber.get(number) : null;
  }

  List<Partition> special() {
    return special.valueList();
  }

  BoundIndex bounds() {
    BoundIndex index = bounds;
    if (index == null) {
      index = BoundIndex.EMPTY;
      for (Partition each : this) {
        index = index.with(each, true);
      }
      bounds = index;
    }
    return index;
  }

  /** The {@link BoundIndex#runs} in the order of this list. */
  List<Partition> runs() {
    return bounds().runs().stream()
        .sorted(Comparator.comparing(each -> requireNonNull(numberOfView.get(each.viewId()))))
        .toList();
  }

  ListEdit<Partition> editSince(PartitionList earlier) {
    List<PersistentMap.Change<Long, Partition>> changes = byNumber.changesSince(earlier.byNumber);
    if (changes.size() != 1) {
      return changes.isEmpty()
          ? new ListEdit<>(size(), List.of(), List.of())
          : ListEdit.between(earlier, this);
    }
    PersistentMap.Change<Long, Partition> only = changes.getFirst();
    return new ListEdit<>(
        byNumber.headMap(only.key()).size(),
        Stream.ofNullable(only.before()).toList(),
        Stream.ofNullable(only.after()).toList());
  }

  @Override
  public Partition get(int index) {
    return byNumber.valueList().get(index);
  }

  @Override
  public int size() {
    return byNumber.size();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PartitionList list
        ? size() == list.size() && editSince(list).added().isEmpty()
        : super.equals(other);
  }

  @Override
  public int hashCode() {
    return byNumber.valueList().hashCode();
  }
}

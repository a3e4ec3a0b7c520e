package io.phenixdb.storage.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a table. Its rows lie together whatever they are; a partition is a view of
 * those within its bound.
 *
 * @param columnIds ids of the key's columns
 * @param byList whether bounds list values, or else are ranges
 * @param widthSql the interval of a table that takes rows without a partition for them, or null
 */
public record Partitioning(
    List<Integer> columnIds,
    boolean byList,
    @Nullable String widthSql,
    List<Partition> partitions) {

  public Partitioning {
    columnIds = List.copyOf(columnIds);
    partitions = List.copyOf(partitions);
  }

  /**
   * One of them. Each value is a constant in SQL, {@code NULL}, {@code MINVALUE} or {@code
   * MAXVALUE}.
   *
   * @param viewId id of its view
   * @param values its list, or the first key of its range; empty when it has what no other has
   * @param to the first key behind its range; else empty
   */
  public record Partition(long viewId, List<String> values, List<String> to) {
    public Partition {
      values = List.copyOf(values);
      to = List.copyOf(to);
    }
  }

  /** The partition that a view is, or null. */
  public @Nullable Partition ofView(long viewId) {
    return partitions.stream().filter(each -> each.viewId() == viewId).findFirst().orElse(null);
  }

  /** The same with other partitions. */
  public Partitioning with(List<Partition> others) {
    return new Partitioning(columnIds, byList, widthSql, others);
  }
}

package io.phenixdb.planner.advisor;

import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.IndexAccess;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.planner.plan.physical.TableReads;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tables and indexes that a plan touches.
 *
 * @param read ids of the tables that it reads
 * @param scanned ids of those that it reads without an index
 * @param written id of the table that it modifies, or {@link #NO_TABLE}
 * @param indexes the indexes that it may use
 * @param callsRoutines whether it calls interpreted functions, which may touch anything
 */
public record Footprint(
    Set<Long> read,
    Set<Long> scanned,
    long written,
    Set<UsedIndex> indexes,
    boolean callsRoutines) {
  /** The written table of a query. */
  public static final long NO_TABLE = -1;

  /** An index or a key of a table. */
  public record UsedIndex(long tableId, String description) {
    /** The one with a name. */
    public static UsedIndex named(long tableId, String name) {
      return new UsedIndex(tableId, described(name));
    }
  }

  /** The footprint of a plan. */
  public static Footprint of(PhysicalPlan root) {
    Set<Long> read = new HashSet<>();
    Set<Long> scanned = new HashSet<>();
    Set<UsedIndex> indexes = new HashSet<>();
    long written = NO_TABLE;
    for (PhysicalPlan plan : operators(root)) {
      TableDefinition table = TableReads.table(plan);
      if (table != null) {
        read.add(table.id());
        if (plan instanceof PhysicalPlan.SegmentScan) {
          scanned.add(table.id());
        }
        indexes(plan).forEach(index -> indexes.add(new UsedIndex(table.id(), index)));
      }
      if (plan instanceof ModifyPlan.OfTable change) {
        written = change.table().id();
      }
    }
    return new Footprint(
        read, scanned, written, indexes, Effects.callsRoutine(root, function -> true));
  }

  /** What this plan or another one of the same statement touches. */
  public Footprint and(Footprint other) {
    if (read.containsAll(other.read)
        && scanned.containsAll(other.scanned)
        && indexes.containsAll(other.indexes)) {
      return this;
    }
    return new Footprint(
        union(read, other.read),
        union(scanned, other.scanned),
        written,
        union(indexes, other.indexes),
        callsRoutines);
  }

  private static <T> Set<T> union(Set<T> first, Set<T> second) {
    Set<T> all = new HashSet<>(first);
    all.addAll(second);
    return all;
  }

  /** Whether the plan reads or writes a table. */
  public boolean touches(long tableId) {
    return written == tableId || read.contains(tableId);
  }

  /** Whether the plan may use an index of a table. */
  public boolean uses(long tableId, String indexName) {
    return indexes.contains(UsedIndex.named(tableId, indexName));
  }

  /** All operators of a plan and of its subqueries, each before its inputs. */
  public static List<PhysicalPlan> operators(PhysicalPlan root) {
    List<PhysicalPlan> all = new ArrayList<>(List.of(root));
    for (int i = 0; i < all.size(); i++) {
      all.addAll(all.get(i).inputs());
      all.addAll(SubqueryPlans.of(all.get(i)));
    }
    return all;
  }

  private static Stream<String> indexes(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.IndexScan scan ->
          Stream.concat(scan.alternatives().stream().flatMap(List::stream), scan.walked())
              .map(access -> access.index().description());
      case PhysicalPlan.KeyLookup lookup ->
          indexOrKey(lookup.index(), lookup.table(), lookup.key());
      case PhysicalPlan.KeyLookupJoin join ->
          indexOrKey(
              join.range() instanceof IndexAccess range ? range.index() : join.index(),
              join.table(),
              join.key());
      case PhysicalPlan.VectorSearch search ->
          Stream.concat(
              Stream.ofNullable(search.index()).map(index -> described(index.name().name())),
              indexes(search.filterAccess()));
      case PhysicalPlan.TextSearch search ->
          Stream.of(
                  search.matches().stream().map(match -> described(match.index().name().name())),
                  Stream.ofNullable(search.combination())
                      .flatMap(combination -> combination.plans().stream())
                      .flatMap(rowIds -> operators(rowIds).stream())
                      .flatMap(Footprint::indexes),
                  indexes(search.filterAccess()))
              .flatMap(names -> names);
      default -> Stream.empty();
    };
  }

  private static Stream<String> indexes(PhysicalPlan.FilterAccess access) {
    return Stream.ofNullable(access.lookup())
        .flatMap(lookup -> operators(lookup).stream())
        .flatMap(Footprint::indexes);
  }

  /** As {@link LookupIndex#description} has it. */
  private static String described(String indexName) {
    return "index " + indexName;
  }

  private static Stream<String> indexOrKey(
      @Nullable LookupIndex index, TableDefinition table, int key) {
    return Stream.of(index == null ? described(table.keys().get(key).name()) : index.description());
  }
}

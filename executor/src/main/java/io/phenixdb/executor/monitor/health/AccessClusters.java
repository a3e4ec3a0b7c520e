package io.phenixdb.executor.monitor.health;

import io.phenixdb.storage.engine.AccessEvent;
import io.phenixdb.storage.engine.EventJournal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Finds the tables, and the rows, that the latest transactions nearly always read together.
 *
 * <p>The most often read item that is in no cluster yet leads a new one. Another item joins it if
 * the sets of their transactions have a Jaccard similarity of at least {@value #MIN_AFFINITY}.
 * Confined to one thread.
 */
public final class AccessClusters {
  /** The row id of an item that is a whole table. */
  public static final long WHOLE_TABLE = 0;

  private static final double MIN_AFFINITY = 0.85;
  private static final int MIN_TRANSACTIONS = 5;

  /** Reads of tables and rows that are remembered. */
  private static final int MAX_READS = 200_000;

  private static final int MAX_READS_PER_TRANSACTION = 512;

  /** By transaction id; a lookup outside of transactions gets a negative one. */
  private final SequencedMap<Long, Set<Item>> transactions = new LinkedHashMap<>();

  private long lookups;
  private int reads;

  /** A row version, or a table. */
  public record Item(long tableId, long rowId) {
    /** Whether it stands for a table. */
    public boolean isTable() {
      return rowId == WHOLE_TABLE;
    }
  }

  /**
   * An item in a cluster.
   *
   * @param transactions that have read it
   * @param affinity its similarity to the cluster's first member
   */
  public record Member(Item item, long transactions, double affinity) {}

  private AccessClusters() {}

  /**
   * The clusters in the access events, the most often read first. Each has tables or rows.
   *
   * @param check throws when the caller is cancelled
   */
  public static List<List<Member>> of(EventJournal journal, Runnable check) {
    AccessClusters clusters = new AccessClusters();
    journal.accesses(event -> {
      check.run();
      clusters.add(event);
    });
    return clusters.find(check);
  }

  private void add(AccessEvent event) {
    long id = event.transactionId() == 0 ? - ++lookups : event.transactionId();
    Set<Item> items = transactions.computeIfAbsent(id, key -> new HashSet<>());
    reads -= items.size();
    for (AccessEvent.TableAccess table : event.tables()) {
      items.add(new Item(table.tableId(), WHOLE_TABLE));
      Arrays.stream(table.rowIds())
          .limit(Math.max(0, MAX_READS_PER_TRANSACTION - items.size()))
          .forEach(rowId -> items.add(new Item(table.tableId(), rowId)));
    }
    reads += items.size();
    while (reads > MAX_READS) {
      reads -= Objects.requireNonNull(transactions.pollFirstEntry()).getValue().size();
    }
  }

  private List<List<Member>> find(Runnable check) {
    Map<Item, List<Set<Item>>> readBy = new HashMap<>();
    for (Set<Item> items : transactions.values()) {
      items.forEach(item -> readBy.computeIfAbsent(item, key -> new ArrayList<>()).add(items));
    }
    readBy.values().removeIf(readers -> readers.size() < MIN_TRANSACTIONS);
    Comparator<Item> order =
        Comparator.comparingInt((Item item) -> -readBy.getOrDefault(item, List.of()).size())
            .thenComparingLong(Item::tableId)
            .thenComparingLong(Item::rowId);
    List<List<Member>> clusters = new ArrayList<>();
    for (Item leader : readBy.keySet().stream().sorted(order).toList()) {
      check.run();
      List<Member> members = members(leader, readBy);
      members.sort(Comparator.comparing(Member::item, order));
      members.forEach(member -> readBy.remove(member.item()));
      if (members.size() > 1) {
        clusters.add(members);
      }
    }
    return clusters;
  }

  /** The cluster of a leader, among the items that are in no cluster yet. */
  private static List<Member> members(Item leader, Map<Item, List<Set<Item>>> readBy) {
    List<Set<Item>> readers = readBy.getOrDefault(leader, List.of());
    Map<Item, Integer> together = new HashMap<>();
    for (Set<Item> items : readers) {
      items.stream()
          .filter(item -> item.isTable() == leader.isTable() && readBy.containsKey(item))
          .forEach(item -> together.merge(item, 1, Integer::sum));
    }
    List<Member> members = new ArrayList<>();
    together.forEach((item, both) -> {
      int own = readBy.getOrDefault(item, List.of()).size();
      double affinity = (double) both / (readers.size() + own - both);
      if (affinity >= MIN_AFFINITY) {
        members.add(new Member(item, own, affinity));
      }
    });
    return members;
  }
}

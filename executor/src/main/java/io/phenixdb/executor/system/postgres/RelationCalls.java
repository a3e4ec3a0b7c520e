package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.ViewTraits;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexClauses;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the catalog functions about the structure of the relation with an OID, which need not
 * exist.
 */
record RelationCalls(CatalogObjects objects, long oid) {
  private static final Map<Event, Long> EVENT_BITS =
      Map.of(Event.UPDATE, 4L, Event.INSERT, 8L, Event.DELETE, 16L);

  /** A partitioned table or a partition, with its own partitions. */
  private record Node(long oid, @Nullable Partitioning below) {
    Node(Partitioning.Partition partition) {
      this(ObjectIds.of(partition.viewId()), partition.partitioning());
    }
  }

  private long id() {
    return oid - ObjectIds.FIRST_OWN;
  }

  /** From the partitioned table down to the relation; empty if it is in no partition tree. */
  private List<Node> path() {
    if (objects.index(oid) instanceof TableIndex index) {
      List<Node> path =
          new ArrayList<>(
              index.parentOid() == 0
                  ? List.of()
                  : new RelationCalls(objects, index.parentOid()).path());
      if (!path.isEmpty() || index.isPartitioned()) {
        path.add(new Node(oid, index.table().partitioning()));
      }
      return path;
    }
    TableDefinition table =
        objects.catalog().table(id()) instanceof TableDefinition own
            ? own
            : objects.catalog().partitioned(id());
    if (table == null || !(table.partitioning() instanceof Partitioning top)) {
      return List.of();
    }
    return Stream.concat(
            Stream.of(new Node(ObjectIds.of(table.id()), top)),
            top.path(id()).stream().map(Node::new))
        .toList();
  }

  @Nullable Long partitionRoot() {
    return path().stream().findFirst().map(Node::oid).orElse(null);
  }

  List<List<String>> ancestors() {
    return path().reversed().stream().map(node -> List.of(Long.toString(node.oid()))).toList();
  }

  /** Rows of relation, parent, whether it is a leaf, and level; breadth first. */
  List<List<@Nullable String>> partitionTree() {
    record Visit(Node node, @Nullable String parent, int level) {}
    List<Node> path = path();
    Deque<Visit> pending = new ArrayDeque<>();
    if (!path.isEmpty()) {
      pending.add(
          new Visit(
              path.getLast(),
              path.size() < 2 ? null : Long.toString(path.get(path.size() - 2).oid()),
              0));
    }
    List<List<@Nullable String>> rows = new ArrayList<>();
    while (pending.poll() instanceof Visit next) {
      String own = Long.toString(next.node().oid());
      Partitioning below = next.node().below();
      rows.add(
          Arrays.<@Nullable String>asList(
              own, next.parent(), Boolean.toString(below == null), Integer.toString(next.level())));
      if (below != null) {
        below
            .partitions()
            .forEach(
                child -> pending.add(new Visit(child(next.node(), child), own, next.level() + 1)));
      }
    }
    return rows;
  }

  /** A partition, or its part of a partitioned index. */
  private Node child(Node parent, Partitioning.Partition partition) {
    return objects.index(parent.oid()) == null
        ? new Node(partition)
        : objects.indexesOf(partition.viewId()).stream()
            .filter(index -> index.parentOid() == parent.oid())
            .map(index -> new Node(index.oid(), partition.partitioning()))
            .findFirst()
            .orElseThrow();
  }

  @Nullable String partitionCondition() {
    return objects.partition(id()) instanceof PartitionTable partition
        ? new PartitionConditions(partition.whole()).canonical(id())
        : null;
  }

  long updatableEvents(boolean withTriggers) {
    Catalog catalog = objects.catalog();
    ViewDefinition view = catalog.view(id());
    boolean all =
        view == null
            ? catalog.table(id()) instanceof TableDefinition table && table.query() == null
            : ViewTraits.isUpdatable(view, catalog);
    return EVENT_BITS.entrySet().stream()
        .filter(bit ->
            all
                || (withTriggers
                    && view != null
                    && ViewTraits.hasInsteadOf(view, bit.getKey(), catalog)))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /** A column of a view must come from one of a table, unless triggers take the changes. */
  boolean isUpdatable(long columnNumber, boolean withTriggers) {
    long wanted = 4 | 16;
    if (columnNumber < 1 || (updatableEvents(withTriggers) & wanted) != wanted) {
      return false;
    }
    return !(objects.catalog().view(id()) instanceof ViewDefinition view)
        || updatableEvents(false) == 0
        || objects.columnsOf(view).stream()
            .skip(columnNumber - 1)
            .limit(1)
            .anyMatch(column -> !column.column().isEmpty());
  }

  @Nullable Long indexPosition(long columnNumber) {
    if (!(objects.index(oid) instanceof TableIndex index)
        || columnNumber < 1
        || columnNumber > index.table().visibleColumns().size()) {
      return null;
    }
    int position =
        index.columns().stream()
            .map(ColumnDefinition::id)
            .toList()
            .indexOf(index.table().visibleColumns().get((int) columnNumber - 1).id());
    return position < 0 ? null : Long.valueOf(position + 1);
  }

  /** Null for an unknown index or property. */
  @Nullable Boolean indexHas(String property) {
    if (!(objects.index(oid) instanceof TableIndex index)) {
      return null;
    }
    return switch (property.toLowerCase(Locale.ROOT)) {
      case "clusterable", "backward_scan" -> index.isOrdered();
      case "index_scan" -> !index.inverted();
      case "bitmap_scan" -> index.vector() == null;
      default -> null;
    };
  }

  /** Null for an unknown index, column or property, and for the order of an included column. */
  @Nullable Boolean indexColumnHas(long number, String property) {
    if (!(objects.index(oid) instanceof TableIndex index)
        || number < 1
        || number > index.keys().size() + index.included().size()) {
      return null;
    }
    String name = property.toLowerCase(Locale.ROOT);
    if (number > index.keys().size()) {
      return name.equals("returnable") || name.endsWith("orderable")
          ? Boolean.valueOf(name.equals("returnable"))
          : null;
    }
    IndexClauses.Key key = index.options().key((int) number - 1);
    return switch (name) {
      case "asc", "desc" -> index.isOrdered() && key.descending() == name.equals("desc");
      case "nulls_first", "nulls_last" ->
          index.isOrdered() && key.nullsFirst() == name.equals("nulls_first");
      case "orderable", "returnable", "search_array", "search_nulls" -> index.isOrdered();
      case "distance_orderable" -> index.vector() != null;
      default -> null;
    };
  }
}

package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The bindings of all stored texts, indexed by owner and by referenced object. Immutable.
 *
 * <p>No edge dangles: a binding goes when its text or an object that it uses goes. A node of an
 * earlier release knows no bindings, and its changes cannot be refused once they are in the log.
 * The texts that they leave without a binding are listed in {@link #unboundOwners}.
 */
public final class DependencyGraph {
  static final DependencyGraph EMPTY =
      new DependencyGraph(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty());

  private final PersistentMap<Long, Map<String, Binding>> byOwner;
  private final PersistentMap<Edge, Long> edges;
  private final PersistentMap<Long, Long> unbound;

  private record Edge(long objectId, long ownerId) implements Comparable<Edge> {
    @Override
    public int compareTo(Edge other) {
      return objectId == other.objectId
          ? Long.compare(ownerId, other.ownerId)
          : Long.compare(objectId, other.objectId);
    }
  }

  private DependencyGraph(
      PersistentMap<Long, Map<String, Binding>> byOwner,
      PersistentMap<Edge, Long> edges,
      PersistentMap<Long, Long> unbound) {
    this.byOwner = byOwner;
    this.edges = edges;
    this.unbound = unbound;
  }

  /** The graph of a catalog that was read from a manifest. */
  static DependencyGraph of(List<CatalogChange> changes, Catalog catalog) {
    return EMPTY
        .with(List.of(), StoredTexts.owners(catalog), catalog)
        .after(changes, catalog, catalog);
  }

  @Nullable Binding binding(long ownerId, String sql) {
    return byOwner.getOrDefault(ownerId, Map.of()).get(sql);
  }

  /** The bindings of one owner's texts. */
  public Collection<Binding> bindingsOf(long ownerId) {
    return byOwner.getOrDefault(ownerId, Map.of()).values();
  }

  /** The ids of the owners of the texts that use an object. */
  public List<Long> dependentsOf(long objectId) {
    return List.copyOf(edges.subMap(new Edge(objectId, 0), new Edge(objectId + 1, 0)).values());
  }

  /** The ids of the owners that have a text without a binding. */
  public List<Long> unboundOwners() {
    return List.copyOf(unbound.values());
  }

  List<Binding> all() {
    return byOwner.values().stream().flatMap(each -> each.values().stream()).toList();
  }

  /** The graph after the changes that have led from one catalog to another. */
  DependencyGraph after(List<CatalogChange> changes, Catalog before, Catalog after) {
    Set<Long> owners = new TreeSet<>();
    List<Binding> added = new ArrayList<>();
    Map<Long, Long> successors = new HashMap<>();
    for (CatalogChange change : changes) {
      owners.addAll(StoredTexts.owners(change, before));
      if (change instanceof CatalogChange.Bind bind) {
        added.addAll(bind.bindings());
      }
      if (replacedBy(change, before) instanceof SchemaMember old
          && SchemaMember.of(after, old.id()) == null) {
        owners.addAll(dependentsOf(old.id()));
        if ((change instanceof CatalogChange.CreateView
                || change instanceof CatalogChange.CreateGraph)
            && SchemaMember.relation(after, old.name()) instanceof SchemaMember successor) {
          successors.put(old.id(), successor.id());
        }
      }
    }
    added.addAll(0, owners.stream().flatMap(id -> bindingsOf(id).stream()).toList());
    successors.forEach((from, to) -> added.replaceAll(each -> each.retargeted(from, to)));
    return with(added, owners, after);
  }

  /** The existing object that a change alters, replaces or drops; else null. */
  public static @Nullable SchemaMember replacedBy(CatalogChange change, Catalog before) {
    return switch (change) {
      case CatalogChange.AlterTable alter -> before.table(alter.table().id());
      case CatalogChange.DropTable drop -> before.table(drop.tableId());
      case CatalogChange.CreateView create ->
          before.view(create.view().id()) instanceof ViewDefinition same
              ? same
              : before.view(create.view().name());
      case CatalogChange.DropView drop -> before.view(drop.viewId());
      case CatalogChange.AlterSequence alter -> before.sequence(alter.sequence().id());
      case CatalogChange.DropSequence drop -> before.sequence(drop.sequenceId());
      case CatalogChange.PutType put -> before.type(put.type().id());
      case CatalogChange.DropType drop -> before.type(drop.typeId());
      case CatalogChange.PutFunction put -> before.function(put.function().id());
      case CatalogChange.DropFunction drop -> before.function(drop.functionId());
      case CatalogChange.CreateGraph create ->
          before.graph(create.graph().id()) instanceof PropertyGraphDefinition same
              ? same
              : before.graph(create.graph().name());
      case CatalogChange.DropGraph drop -> before.graph(drop.graphId());
      default -> null;
    };
  }

  /** Replaces the bindings of some owners. Of two bindings for one text, the later one holds. */
  private DependencyGraph with(List<Binding> bindings, Collection<Long> owners, Catalog catalog) {
    Map<Long, List<Binding>> grouped =
        bindings.stream().collect(Collectors.groupingBy(Binding::ownerId));
    DependencyGraph graph = this;
    for (long ownerId : owners) {
      Set<String> texts =
          StoredTexts.of(catalog, ownerId).stream()
              .map(StoredText::sql)
              .collect(Collectors.toSet());
      Map<String, Binding> own = new TreeMap<>();
      for (Binding binding : grouped.getOrDefault(ownerId, List.of())) {
        // The statements of BEGIN ATOMIC are no stored text, but have dependencies.
        if ((texts.contains(binding.sql())
                || (catalog.function(ownerId) instanceof FunctionDefinition routine
                    && routine.body().equals(binding.sql())))
            && binding.references().stream()
                .allMatch(each ->
                    each.objectId() <= 0 || SchemaMember.of(catalog, each.objectId()) != null)) {
          own.put(binding.sql(), binding);
        }
      }
      graph = graph.withOwner(ownerId, own, own.keySet().containsAll(texts));
    }
    return graph;
  }

  private DependencyGraph withOwner(long ownerId, Map<String, Binding> own, boolean complete) {
    PersistentMap<Edge, Long> changed = edges;
    for (Edge edge : edgesOf(bindingsOf(ownerId))) {
      changed = changed.without(edge);
    }
    for (Edge edge : edgesOf(own.values())) {
      changed = changed.with(edge, ownerId);
    }
    return new DependencyGraph(
        own.isEmpty()
            ? byOwner.without(ownerId)
            : byOwner.with(ownerId, Collections.unmodifiableMap(own)),
        changed,
        complete ? unbound.without(ownerId) : unbound.with(ownerId, ownerId));
  }

  private static List<Edge> edgesOf(Collection<Binding> bindings) {
    return bindings.stream()
        .flatMap(binding ->
            binding.references().stream().map(each -> new Edge(each.objectId(), binding.ownerId())))
        .distinct()
        .toList();
  }
}

package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects that differ between two versions of a catalog, in either order. The time depends on
 * the number of changes between them. Immutable.
 */
public record VersionDifference(CatalogVersion before, CatalogVersion after) {
  /**
   * The ids of the stored tables that were created, dropped or altered, or whose ordered indexes
   * were.
   */
  public SortedSet<Long> tables() {
    return union(
        List.of(
            keys(after.stored.byId().changesSince(before.stored.byId())),
            definitions(version -> version.indexes).map(IndexDefinition::tableId)));
  }

  /** The ids of the sequences that were created, dropped or altered. */
  public List<Long> sequences() {
    return ids(version -> version.sequences).toList();
  }

  /** The names of the schemas that were created or dropped. */
  public List<String> schemas() {
    return keys(after.schemas.changesSince(before.schemas)).toList();
  }

  /** The ids of the {@link SchemaMember}s whose definitions, indexes or row policies differ. */
  public SortedSet<Long> members() {
    return union(
        List.of(
            tables().stream(),
            sequences().stream(),
            ids(version -> version.views),
            ids(version -> version.types),
            ids(version -> version.graphs),
            ids(version -> version.functions),
            definitions(version -> version.vectorIndexes).map(VectorIndexDefinition::tableId),
            definitions(version -> version.textIndexes).map(TextIndexDefinition::tableId),
            keys(after.rowPolicies.changesSince(before.rowPolicies))));
  }

  /** The vector indexes that only the second version has. */
  public Stream<VectorIndexDefinition> newVectorIndexes() {
    return added(version -> version.vectorIndexes);
  }

  /** The full-text indexes that only the second version has. */
  public Stream<TextIndexDefinition> newTextIndexes() {
    return added(version -> version.textIndexes);
  }

  /** The indexed graphs that only the second version has. */
  public Stream<PropertyGraphDefinition> newGraphs() {
    return added(version -> version.graphs).filter(graph -> !graph.unindexed());
  }

  private <K extends Comparable<K>, T> List<PersistentMap.Change<Long, T>> changes(
      Function<CatalogVersion, ObjectIndex<K, T>> kind) {
    return kind.apply(after).changesSince(kind.apply(before));
  }

  private <K extends Comparable<K>, T> Stream<Long> ids(
      Function<CatalogVersion, ObjectIndex<K, T>> kind) {
    return keys(changes(kind));
  }

  private <T> Stream<T> definitions(Function<CatalogVersion, ObjectIndex<QualifiedName, T>> kind) {
    return changes(kind).stream()
        .flatMap(change ->
            Stream.concat(Stream.ofNullable(change.before()), Stream.ofNullable(change.after())));
  }

  private <T> Stream<T> added(Function<CatalogVersion, ObjectIndex<QualifiedName, T>> kind) {
    return changes(kind).stream()
        .filter(change -> change.before() == null)
        .flatMap(change -> Stream.ofNullable(change.after()));
  }

  private static <K, V> Stream<K> keys(List<PersistentMap.Change<K, V>> changes) {
    return changes.stream().map(PersistentMap.Change::key);
  }

  private static SortedSet<Long> union(List<Stream<Long>> parts) {
    return parts.stream().flatMap(ids -> ids).collect(Collectors.toCollection(TreeSet::new));
  }
}

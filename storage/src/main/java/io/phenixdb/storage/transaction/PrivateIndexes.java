package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.GraphIndex;
import io.phenixdb.storage.table.state.IndexFollowers;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Derived indexes that a transaction needs and the engine does not keep: those that it has created
 * itself, and those that later commits have dropped. Built from its snapshot on first use, closed
 * with it. Thread-safe.
 */
final class PrivateIndexes {
  private final TransactionSystem system;

  /** Null until the first one is built. Changed under the lock of this object. */
  private volatile @Nullable Map<Long, DerivedIndex> indexes;

  PrivateIndexes(TransactionSystem system) {
    this.system = system;
  }

  DerivedIndex find(VectorIndexDefinition definition, WriteSet writes, SnapshotRegistry.Pin pin) {
    return find(
        definition.id(), shared -> shared.build(definition, writes.catalog(), pin.snapshot()));
  }

  DerivedIndex find(TextIndexDefinition definition, WriteSet writes, SnapshotRegistry.Pin pin) {
    return find(
        definition.id(), shared -> shared.build(definition, writes.catalog(), pin.snapshot()));
  }

  GraphIndex find(PropertyGraphDefinition definition, WriteSet writes, SnapshotRegistry.Pin pin) {
    return (GraphIndex)
        find(definition.id(), shared -> shared.build(definition, writes.catalog(), pin.snapshot()));
  }

  /** Asked for each key that is looked up: what the engine keeps is found without a lock. */
  private DerivedIndex find(long id, Function<IndexFollowers, DerivedIndex> build) {
    IndexFollowers shared = system.state().followers();
    DerivedIndex found = shared.find(id);
    if (found != null) {
      return found;
    }
    synchronized (this) {
      Map<Long, DerivedIndex> built = indexes;
      if (built == null) {
        built = new HashMap<>();
        indexes = built;
      }
      return built.computeIfAbsent(id, missing -> build.apply(shared));
    }
  }

  void close() {
    Map<Long, DerivedIndex> built = indexes;
    if (built != null) {
      synchronized (this) {
        built.values().forEach(DerivedIndex::close);
        built.clear();
      }
    }
  }
}

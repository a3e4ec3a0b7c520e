package io.phenixdb.storage.catalog;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An object that a stored text can name. */
public interface SchemaMember {
  /** Unique among all catalog objects. */
  long id();

  QualifiedName name();

  /** The table, view, sequence, graph, type or function with an id, or null. */
  static @Nullable SchemaMember of(Catalog catalog, long id) {
    return Stream.<@Nullable SchemaMember>of(
            catalog.table(id),
            catalog.view(id),
            catalog.sequence(id),
            catalog.graph(id),
            catalog.type(id),
            catalog.function(id))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** The table, view, sequence or graph with a name, or null. */
  static @Nullable SchemaMember relation(Catalog catalog, QualifiedName name) {
    return Stream.<@Nullable SchemaMember>of(
            catalog.table(name), catalog.view(name), catalog.sequence(name), catalog.graph(name))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }
}

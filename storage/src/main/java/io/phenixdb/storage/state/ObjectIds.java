package io.phenixdb.storage.state;

import io.phenixdb.storage.catalog.CatalogContents;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Ids of what a catalog defines. Stateless. */
final class ObjectIds {
  private ObjectIds() {}

  /** An id above every one in a catalog, those of columns included. */
  static long next(CatalogContents catalog) {
    LongStream ids =
        Stream.of(
                catalog.tables().stream().mapToLong(table -> table.id()),
                catalog.tables().stream()
                    .map(table -> table.versioning())
                    .filter(Objects::nonNull)
                    .mapToLong(versioning -> versioning.historyTableId()),
                catalog.tables().stream()
                    .map(table -> table.continuous())
                    .filter(Objects::nonNull)
                    .mapToLong(continuous -> continuous.staleTableId()),
                catalog.tables().stream()
                    .flatMap(table -> table.columns().stream())
                    .mapToLong(column -> column.id()),
                catalog.views().stream().mapToLong(view -> view.id()),
                catalog.sequences().stream().mapToLong(sequence -> sequence.id()),
                catalog.graphs().stream().mapToLong(graph -> graph.id()),
                catalog.indexes().stream().mapToLong(index -> index.id()),
                catalog.vectorIndexes().stream().mapToLong(index -> index.id()),
                catalog.textIndexes().stream().mapToLong(index -> index.id()),
                catalog.types().stream().mapToLong(type -> type.id()),
                catalog.functions().stream().mapToLong(function -> function.id()),
                catalog.triggers().stream().mapToLong(trigger -> trigger.id()),
                catalog.tiers().stream().mapToLong(tier -> tier.id()),
                catalog.servers().stream().mapToLong(server -> server.id()),
                catalog.servers().stream()
                    .flatMap(server -> server.mappings().stream())
                    .mapToLong(mapping -> mapping.id()))
            .flatMapToLong(each -> each);
    return ids.reduce(0, Math::max) + 1;
  }
}

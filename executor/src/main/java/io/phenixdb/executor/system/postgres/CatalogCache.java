package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.system.directory.ObjectDirectory;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Caches values that are computed from one catalog version. It fills on demand. Thread-safe. */
final class CatalogCache {
  private static final int MAX_PARTIAL_TABLES = 256;
  private static final int MAX_TEXTS = 4096;

  /** The columns of views depend on the Java functions. */
  final long functionsVersion;

  final ObjectDirectory directory;
  final Principals principals;

  /** By OID. */
  final Map<Long, Relation> relations = new ConcurrentHashMap<>();

  /** By the id of their partition. */
  final Map<Long, List<TableIndex>> indexes = new ConcurrentHashMap<>();

  /** By the id of the table that stores them, and then by that of the relation that has them. */
  final Map<Long, Map<Long, List<TableIndex>>> storedIndexes = new ConcurrentHashMap<>();

  /** By id. */
  final Map<Long, TableDefinition> partitions = new ConcurrentHashMap<>();

  /** By the id of their table or domain. */
  final Map<Long, List<TableConstraint>> constraints = new ConcurrentHashMap<>();

  /** By the id of their table or partition. */
  final Map<Long, List<TableTrigger>> internalTriggers = new ConcurrentHashMap<>();

  /** Null until it is first needed. */
  volatile @Nullable ExtensionUse extensions;

  private final Map<Key, IndexedRows> wholeTables = new ConcurrentHashMap<>();
  private final Map<Key, IndexedRows> partialTables = new ConcurrentHashMap<>();

  private final Map<TextKey, String> texts = new ConcurrentHashMap<>();

  private record TextKey(List<?> call, String founder, SchemaNames schemas) {}

  private record Key(String table, String founder, SchemaNames schemas, Coverage coverage) {}

  /** The cache of a version, which shares its directory and its roles with that of another one. */
  CatalogCache(CatalogVersion catalog, long functionsVersion, @Nullable CatalogCache other) {
    this.functionsVersion = functionsVersion;
    this.directory = (other == null ? ObjectDirectory.empty() : other.directory).at(catalog);
    this.principals =
        new Principals(
            catalog.access(), catalog.access().founder(), other == null ? null : other.principals);
  }

  /** The text of a definition for the sessions that name objects alike; null if there is none. */
  @Nullable String text(
      List<?> call, String founder, SchemaNames schemas, Supplier<@Nullable String> printer) {
    TextKey key = new TextKey(call, founder, schemas);
    String text = texts.get(key);
    if (text == null) {
      text = printer.get();
      if (texts.size() >= MAX_TEXTS) {
        texts.clear();
      }
      if (text != null) {
        texts.put(key, text);
      }
    }
    return text;
  }

  /** Rows of a table for the sessions that name objects alike. */
  IndexedRows rows(
      String table,
      String founder,
      SchemaNames schemas,
      Coverage coverage,
      Supplier<IndexedRows> producer) {
    if (partialTables.size() > MAX_PARTIAL_TABLES) {
      partialTables.clear();
    }
    return (coverage instanceof Coverage.Some ? partialTables : wholeTables)
        .computeIfAbsent(new Key(table, founder, schemas, coverage), _ -> producer.get());
  }
}

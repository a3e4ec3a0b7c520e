package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.printer.dump.DumpOrder;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredTexts;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The {@link Extension}s that one catalog version has created or uses. Immutable.
 *
 * @param needsSearchPath whether a dump is restored with the default schema on the search path.
 *     PostgreSQL finds the functions and operators of extensions only so.
 */
record ExtensionUse(Set<Extension> used, boolean needsSearchPath) {
  /** The operators of pg_trgm that no built-in type has for texts. */
  private static final Pattern TRIGRAM_OPERATOR = Pattern.compile(" (?:%|<<?%|%>>?|<->) '");

  /** It reads all definitions. */
  static ExtensionUse of(CatalogObjects objects) {
    Catalog catalog = objects.catalog();
    Listing all = new Listing(objects, new Coverage.All());
    Set<Extension> used = EnumSet.noneOf(Extension.class);
    Stream.of(Extension.values())
        .filter(each -> catalog.extensions().containsKey(each.title()))
        .forEach(used::add);
    for (TableDefinition table : all.storedTables()) {
      table.visibleColumns().forEach(column -> ofType(column.type()).forEach(used::add));
      objects.indexesStoredWith(table.id()).flatMap(ExtensionUse::ofIndex).forEach(used::add);
    }
    all.types().values().forEach(type -> ofType(type.type()).forEach(used::add));
    catalog.functions().forEach(function -> mentioned(function.body()).forEach(used::add));
    boolean inExpressions = false;
    for (long id : all.ids()) {
      for (StoredText text : StoredTexts.of(catalog, id)) {
        List<Extension> needed =
            Stream.concat(mentioned(text.sql()), ofColumnsRead(text, catalog)).toList();
        used.addAll(needed);
        inExpressions |= !needed.isEmpty() && text.kind() != StoredText.Kind.SIGNATURE;
      }
    }
    return new ExtensionUse(used, inExpressions && !hidesBuiltIn(catalog));
  }

  /** Whether a type or a relation of the default schema would take the place of a built-in one. */
  private static boolean hidesBuiltIn(Catalog catalog) {
    return Stream.of(catalog.types(), catalog.tables(), catalog.views())
        .flatMap(all -> Catalog.inSchema(all, Catalog.DEFAULT_SCHEMA).keySet().stream())
        .anyMatch(name ->
            SystemTableDefinitions.find(SystemTableDefinitions.PG_CATALOG, name.name()) != null
                || (catalog.type(name) != null && PostgresType.named(name.name()) != null));
  }

  private static Stream<Extension> mentioned(String sql) {
    return Stream.of(Extension.values())
        .filter(each ->
            each.isMentionedIn(sql)
                || (each == Extension.PG_TRGM && TRIGRAM_OPERATOR.matcher(sql).find()));
  }

  private static Stream<Extension> ofColumnsRead(StoredText text, Catalog catalog) {
    return DumpOrder.references(text, catalog).stream()
        .flatMap(used ->
            catalog.table(used.objectId()) instanceof TableDefinition table
                    && table.columnOrdinal(used.name()) >= 0
                ? ofType(table.columns().get(table.columnOrdinal(used.name())).type())
                : Stream.empty());
  }

  private static Stream<Extension> ofType(DataType type) {
    return type.parts()
        .flatMap(part -> Stream.ofNullable(PostgresType.of(part)))
        .flatMap(known -> Stream.ofNullable(Extension.of(known)));
  }

  private static Stream<Extension> ofIndex(TableIndex index) {
    if (index.vector() != null) {
      return Stream.of(Extension.VECTOR);
    }
    String method = DefinitionTexts.method(index);
    return IntStream.range(0, index.text() == null ? index.keys().size() : 0)
        .mapToObj(i ->
            index.options().key(i).operatorClass() instanceof String operators
                ? Stream.ofNullable(Extension.ofClass(operators))
                : !isScalar(index.keys().get(i))
                    ? Stream.<Extension>empty()
                    : Stream.ofNullable(
                        Map.of("gin", Extension.BTREE_GIN, "gist", Extension.BTREE_GIST)
                            .get(method)))
        .flatMap(found -> found);
  }

  private static boolean isScalar(ColumnDefinition key) {
    return !key.isIndexTerms()
        && (key.type().enumeration() != null
            || (PostgresType.of(key.type()) instanceof PostgresType type
                && (type == PostgresType.UUID || "BNSDT".indexOf(type.category()) >= 0)));
  }
}

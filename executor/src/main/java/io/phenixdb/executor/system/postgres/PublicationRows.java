package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Publication;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The catalog's rows and functions about publications and replica identities. */
record PublicationRows(CatalogObjects objects, SchemaNames schemas) {
  private List<Publication> all() {
    return objects.catalog().replication().publications();
  }

  void publications(CatalogRows rows) {
    for (Publication publication : all()) {
      List<Publication.Action> actions = publication.actions();
      rows.add(
          "oid", ObjectIds.of(publication.id()),
          "pubname", publication.name(),
          "pubowner", objects.principals().ownerOid(publication.secured()),
          "puballtables", publication.allTables(),
          "pubinsert", actions.contains(Publication.Action.INSERT),
          "pubupdate", actions.contains(Publication.Action.UPDATE),
          "pubdelete", actions.contains(Publication.Action.DELETE),
          "pubtruncate", actions.contains(Publication.Action.TRUNCATE),
          "pubviaroot", publication.viaRoot());
    }
  }

  void members(CatalogRows rows) {
    for (Publication publication : all()) {
      for (long tableId : publication.tableIds()) {
        rows.add(
            "oid", ObjectIds.named(tableId, "publication " + publication.id(), 0),
            "prpubid", ObjectIds.of(publication.id()),
            "prrelid", ObjectIds.of(tableId));
      }
    }
  }

  void tables(CatalogRows rows) {
    for (Publication publication : all()) {
      for (TableDefinition table : publication.tables(objects.catalog())) {
        rows.add(
            "pubname", publication.name(),
            "schemaname", schemas.shown(table.name().schema()),
            "tablename", table.name().name(),
            "attnames",
                table.visibleColumns().stream()
                    .filter(column -> !column.isGenerated())
                    .map(ColumnDefinition::name)
                    .toList());
      }
    }
  }

  /** The rows of {@code pg_get_publication_tables}. None has a column list or a row filter. */
  List<List<@Nullable String>> tablesOf(String name) {
    if (!(objects.catalog().replication().publication(name) instanceof Publication publication)) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT, "publication \"" + name + "\" does not exist");
    }
    return publication.tables(objects.catalog()).stream()
        .map(table ->
            Arrays.<@Nullable String>asList(Long.toString(ObjectIds.of(table.id())), null, null))
        .toList();
  }

  /** Whether the changes of a relation can be published; null if there is none. */
  @Nullable Boolean isPublishable(@Nullable Relation relation) {
    return relation == null
        ? null
        : objects.table(relation.id()) instanceof TableDefinition table
            && Publication.canHave(table);
  }

  /** The OID of the index that identifies the rows of a relation, or null. */
  @Nullable Long identityIndex(@Nullable Relation relation) {
    if (relation == null
        || !(objects.catalog().table(relation.id()) instanceof TableDefinition table)
        || !(objects.catalog().replication().identity(table.id()).keyOf(table)
            instanceof KeyDefinition key)) {
      return null;
    }
    return objects.indexesOf(table.id()).stream()
        .filter(index -> index.name().name().equals(key.name()))
        .map(TableIndex::oid)
        .findAny()
        .orElse(null);
  }
}

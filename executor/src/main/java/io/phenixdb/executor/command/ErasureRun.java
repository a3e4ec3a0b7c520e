package io.phenixdb.executor.command;

import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.rewrite.changes.Consumers;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.SharedLog.MemberRole;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One run of VACUUM FULL. It builds the search indexes again, because they only mark their deleted
 * entries, has the engine rewrite its files, and collects the places that still hold deleted rows.
 */
final class ErasureRun {
  private final CommandContext context;
  private final Catalog catalog;
  private final Set<String> places = new LinkedHashSet<>(List.of("earlier backups and branches"));

  ErasureRun(CommandContext context) {
    this.context = context;
    this.catalog = context.engine().catalog();
  }

  /** Erases the deleted rows of some tables, or of all for none, and returns the places. */
  List<String> run(List<TableDefinition> named) {
    List<TableDefinition> tables =
        named.isEmpty()
            ? catalog.tables().values().stream()
                .filter(table -> !table.name().schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX))
                .toList()
            : named;
    for (TableDefinition table : tables) {
      Stream.<SearchIndexDefinition>concat(
              catalog.textIndexesOf(table.id()).stream(),
              catalog.vectorIndexesOf(table.id()).stream())
          .forEach(this::reindex);
      if (table.versioning() != null) {
        places.add(
            "the history of table " + table.name() + ", unless DELETE HISTORY has removed them");
      }
      addViews(table.id(), tables, new HashSet<>());
    }
    if (catalog.tiers().stream().anyMatch(tier -> tier.mirror() != null)) {
      places.add("Parquet mirrors, until they drop their replaced files");
    }
    context.slots().storePositions();
    places.addAll(
        context.engine().erase(tables, consumed(), context.activity().cancellation()::check));
    return List.copyOf(places);
  }

  /** A follower builds the index again when its leader does. */
  private void reindex(SearchIndexDefinition index) {
    if (context.engine().members().stream()
        .anyMatch(member -> member.self() && member.role() != MemberRole.LEADER)) {
      places.add("search indexes, unless it has run on the leader before");
      return;
    }
    String name =
        Identifiers.text(index.name().schema()) + "." + Identifiers.text(index.name().name());
    try (PreparedStatement statement = context.session().prepareOnce("REINDEX INDEX " + name)) {
      statement.execute(List.of(), 0, 0).close();
    }
  }

  /** Names the materialized views that read a relation, also through other views. */
  private void addViews(long relationId, List<TableDefinition> erased, Set<Long> seen) {
    for (long id : catalog.dependencies().dependentsOf(relationId)) {
      TableDefinition table = catalog.table(id);
      if (table != null && table.query() != null) {
        boolean isErased = erased.stream().anyMatch(each -> each.id() == id);
        places.add(
            "materialized view %s, unless it was refreshed%s since"
                .formatted(table.name(), isErased ? "" : " and vacuumed"));
      }
      if ((table == null || table.query() != null) && seen.add(id)) {
        addViews(id, erased, seen);
      }
    }
  }

  /**
   * By table id, the least position of the consumers of the table and of those that it inherits.
   */
  private Map<Long, Long> consumed() {
    Map<Long, Long> positions = new HashMap<>();
    try (Transaction transaction = context.engine().beginUnrecorded()) {
      for (String schema : transaction.catalog().schemas()) {
        if (transaction.catalog().table(new QualifiedName(schema, Consumers.TABLE))
                instanceof TableDefinition table
            && table.columnOrdinal("table_id") >= 0
            && table.columnOrdinal("commit_id") >= 0) {
          read(transaction, table, positions);
        }
      }
    }
    return positions;
  }

  private void read(Transaction transaction, TableDefinition table, Map<Long, Long> positions) {
    ScanRequest request =
        ScanRequest.of(table.columnOrdinal("table_id"), table.columnOrdinal("commit_id"));
    try (BatchCursor cursor = transaction.read(table).scan(request, new ScanStatistics())) {
      while (cursor.next() instanceof Batch batch
          && batch.column(0) instanceof LongColumn ids
          && batch.column(1) instanceof LongColumn commits) {
        for (int row = 0; row < batch.size(); row++) {
          if (catalog.table(ids.get(row)) instanceof TableDefinition followed) {
            for (TableDefinition each : new Inheritance(catalog).family(followed)) {
              positions.merge(each.id(), commits.get(row), Math::min);
            }
          }
        }
      }
    }
  }
}

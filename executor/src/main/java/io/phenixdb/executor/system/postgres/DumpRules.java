package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.printer.dump.FlattenedTriggers;
import io.phenixdb.planner.printer.dump.PostgresSupplement;
import io.phenixdb.planner.printer.postgres.PostgresText;
import io.phenixdb.planner.statement.ddl.scope.FunctionBodies;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.engine.Transaction;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The rules through which pg_dump gets the {@link PostgresSupplement} of each table. Immutable. */
record DumpRules(CatalogObjects objects, SchemaNames schemas) {

  /** Whether a materialized view is shown as a table, so that its rows are copied. */
  boolean showsAsTable(Relation relation) {
    return schemas.forDump()
        && relation.table() instanceof TableDefinition table
        && supplement(table).isDumpedAsTable();
  }

  /** A trigger as the client is shown it. */
  TriggerDefinition shown(TriggerDefinition trigger) {
    return schemas.forDump() ? FlattenedTriggers.of(trigger, objects.catalog()) : trigger;
  }

  private PostgresSupplement supplement(TableDefinition table) {
    return new PostgresSupplement(table, objects.catalog());
  }

  private static long oid(long tableId) {
    return ObjectIds.named(tableId, "$supplement", 0);
  }

  void rules(CatalogRows rows) {
    for (TableDefinition table : rows.wanted().tables()) {
      if (schemas.forDump() && supplement(table).exists()) {
        rows.add(
            "oid",
            oid(table.id()),
            "rulename",
            "phenixdb",
            "ev_class",
            ObjectIds.of(table.id()),
            "ev_type",
            '2',
            "ev_enabled",
            'O');
      }
    }
  }

  /** The text of one of the rules; null for another OID. */
  @Nullable String text(long oid, Transaction transaction) {
    return objects.catalog().tables().values().stream()
        .filter(table -> schemas.forDump() && oid(table.id()) == oid)
        .map(table -> supplement(table).text(new SnapshotState(transaction)))
        .findFirst()
        .orElse(null);
  }

  /**
   * Aggregates follow those that they read, and partitions their table; views follow the graphs and
   * text indexes they use.
   */
  void dependencies(CatalogRows rows) {
    if (!schemas.forDump()) {
      return;
    }
    Catalog catalog = objects.catalog();
    for (Relation view : rows.wanted().relations()) {
      String sql = view.sql();
      if (sql == null || view.kind() == Relation.GRAPH) {
        continue;
      }
      TableDefinition own = view.table();
      boolean continuous = own != null && own.continuous() != null;
      long rule = own != null && continuous ? oid(own.id()) : ObjectIds.ruleOf(view.oid());
      if (catalog.partitioned(view.oid() - ObjectIds.FIRST_OWN) instanceof TableDefinition whole) {
        add(rows, rule, "pg_class", ObjectIds.of(whole.id()));
      }
      for (QualifiedName name : PostgresText.relations(sql)) {
        if (catalog.graph(name) instanceof PropertyGraphDefinition graph) {
          add(rows, rule, "pg_rewrite", oid(PostgresSupplement.tableOf(graph)));
        } else if (catalog.table(name) instanceof TableDefinition read) {
          if ((continuous && read.continuous() != null)
              || (read.versioning() != null && FunctionBodies.mentions(sql, "SYSTEM_TIME"))) {
            add(rows, rule, "pg_rewrite", oid(read.id()));
          }
          if (sql.toUpperCase(Locale.ROOT).contains("MATCH")) {
            catalog
                .textIndexesOf(read.id())
                .forEach(index -> add(rows, rule, "pg_class", ObjectIds.of(index.id())));
          }
        }
      }
    }
  }

  private static void add(CatalogRows rows, long rule, String table, long needed) {
    rows.add(
        "classid",
        RelationRows.tableOid("pg_rewrite"),
        "objid",
        rule,
        "refclassid",
        RelationRows.tableOid(table),
        "refobjid",
        needed,
        "deptype",
        'n');
  }
}

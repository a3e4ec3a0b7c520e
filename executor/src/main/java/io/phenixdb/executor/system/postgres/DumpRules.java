package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.printer.dump.FlattenedTriggers;
import io.phenixdb.planner.printer.dump.GraphSupplement;
import io.phenixdb.planner.printer.dump.PostgresSupplement;
import io.phenixdb.planner.printer.postgres.PostgresText;
import io.phenixdb.planner.statement.ddl.scope.FunctionBodies;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.engine.Transaction;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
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
  TriggerDefinition shown(TableTrigger trigger) {
    return schemas.forDump()
        ? FlattenedTriggers.of(trigger.definition(), objects.catalog())
        : trigger.definition();
  }

  private PostgresSupplement supplement(TableDefinition table) {
    return new PostgresSupplement(table, objects.catalog());
  }

  private static long oid(long objectId) {
    return ObjectIds.named(objectId, "$supplement", 0);
  }

  void rules(CatalogRows rows) {
    if (!schemas.forDump()) {
      return;
    }
    for (TableDefinition table : rows.wanted().storedTables()) {
      if (supplement(table).exists()) {
        addRule(rows, table.id(), "phenixdb", table.id());
      }
    }
    for (GraphSupplement graph : graphs()) {
      if (graph.anchor() instanceof Long anchor) {
        addRule(rows, graph.graph().id(), "phenixdb_graph_" + graph.graph().id(), anchor);
      }
    }
  }

  private static void addRule(CatalogRows rows, long objectId, String name, long relationId) {
    rows.add(
        "oid",
        oid(objectId),
        "rulename",
        name,
        "ev_class",
        ObjectIds.of(relationId),
        "ev_type",
        '2',
        "ev_enabled",
        'O');
  }

  private List<GraphSupplement> graphs() {
    return objects.catalog().graphs().values().stream()
        .map(graph -> new GraphSupplement(graph, objects.catalog()))
        .toList();
  }

  /** The text of one of the rules; null for another OID. */
  @Nullable String text(long oid, Transaction transaction) {
    if (!schemas.forDump()) {
      return null;
    }
    return Stream.concat(
            objects.catalog().tables().values().stream()
                .filter(table -> oid(table.id()) == oid)
                .map(table -> supplement(table).text(new SnapshotState(transaction))),
            graphs().stream()
                .filter(graph -> oid(graph.graph().id()) == oid)
                .map(GraphSupplement::text))
        .findFirst()
        .orElse(null);
  }

  /**
   * Aggregates follow those that they read, and the views of partitions their table; views follow
   * the graphs and text indexes they use, and graphs their element tables.
   */
  void dependencies(CatalogRows rows) {
    if (!schemas.forDump()) {
      return;
    }
    Catalog catalog = objects.catalog();
    graphs().stream()
        .filter(graph -> graph.anchor() != null)
        .forEach(graph -> dependencies(graph.graph(), rows));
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
          add(rows, rule, "pg_rewrite", oid(graph.id()));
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

  private void dependencies(PropertyGraphDefinition graph, CatalogRows rows) {
    for (long id : graph.tableIds()) {
      add(rows, oid(graph.id()), "pg_class", ObjectIds.of(id));
    }
  }

  private static void add(CatalogRows rows, long rule, String table, long needed) {
    rows.addDependency("pg_rewrite", rule, table, needed, 0, 'n');
  }
}

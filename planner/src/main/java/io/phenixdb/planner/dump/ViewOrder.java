package io.phenixdb.planner.dump;

import io.phenixdb.planner.ddl.follow.DependentTexts;
import io.phenixdb.planner.postgres.PostgresText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Orders views and materialized views so that each comes after those that it reads. Used once. */
final class ViewOrder {
  private final Catalog catalog;
  private final SortedMap<QualifiedName, String> queries = new TreeMap<>();
  private final Set<QualifiedName> visited = new HashSet<>();
  private final List<QualifiedName> ordered = new ArrayList<>();

  private ViewOrder(Catalog catalog) {
    this.catalog = catalog;
  }

  /** The names of all permanent ones but partitions. */
  static List<QualifiedName> of(Catalog catalog) {
    ViewOrder order = new ViewOrder(catalog);
    for (ViewDefinition view : catalog.views().values()) {
      if (catalog.partitioned(view.id()) == null) {
        order.queries.put(view.name(), view.sql());
      }
    }
    for (TableDefinition table : catalog.tables().values()) {
      if (table.query() != null) {
        order.queries.put(table.name(), table.query());
      }
    }
    order.queries.keySet().removeIf(name -> !DumpScript.isPermanent(name.schema()));
    order.queries.keySet().forEach(order::visit);
    return order.ordered;
  }

  private void visit(QualifiedName name) {
    String sql = queries.get(name);
    if (sql != null && visited.add(name)) {
      new TreeSet<>(PostgresText.relations(sql)).forEach(this::visit);
      visitThroughFunctions(sql, new HashSet<>());
      ordered.add(name);
    }
  }

  /** The body of a function is text, so each word in it may be the name of a view. */
  private void visitThroughFunctions(String text, Set<Long> seen) {
    for (FunctionDefinition function : catalog.functions()) {
      if (DependentTexts.mentions(text, function.name().name()) && seen.add(function.id())) {
        queries.keySet().stream()
            .filter(view -> DependentTexts.mentions(function.body(), view.name()))
            .forEach(this::visit);
        visitThroughFunctions(function.body(), seen);
      }
    }
  }
}

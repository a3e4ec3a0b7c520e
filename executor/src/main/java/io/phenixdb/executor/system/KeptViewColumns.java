package io.phenixdb.executor.system;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.system.directory.ViewColumns;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogReads;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The columns of views, kept until something that a view reads changes: each takes a planning.
 * Thread-safe.
 */
final class KeptViewColumns {
  private final ViewColumns source;
  private final RegisteredFunctions functions;
  private final Map<Long, Known> views = new ConcurrentHashMap<>();

  private record Known(
      ViewDefinition view,
      long functionsVersion,
      CatalogReads.Computed<List<ResultColumn>> columns) {}

  /** Columns that a source finds out, for whichever user asks. */
  KeptViewColumns(ViewColumns source, RegisteredFunctions functions) {
    this.functions = functions;
    this.source = source;
  }

  List<ResultColumn> of(ViewDefinition view, ExecutionContext execution) {
    return of(view, execution.transaction().catalog(), execution);
  }

  List<ResultColumn> of(ViewDefinition view, Catalog catalog, ExecutionContext execution) {
    Known known = views.get(view.id());
    long functionsVersion = functions.version();
    if (known == null
        || known.functionsVersion() != functionsVersion
        || !known.view().equals(view)
        || !known.columns().reads().holdIn(catalog)) {
      known =
          new Known(
              view,
              functionsVersion,
              CatalogReads.during(catalog, recorded -> source.of(view, recorded, execution)));
      if (views.size() > 2 * catalog.views().size()) {
        views.keySet().removeIf(id -> catalog.view(id) == null);
      }
      views.put(view.id(), known);
    }
    return known.columns().value();
  }
}

package io.phenixdb.executor.system.directory;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.List;

/** Derives the columns of a view by planning it. Thread-safe. */
@FunctionalInterface
public interface ViewColumns {

  /** The view's columns; empty when something that the view needs does not exist any more. */
  List<ResultColumn> of(ViewDefinition view, Catalog catalog, ExecutionContext execution);
}

package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.binder.continuous.AggregateQueries;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.table.ReadGuard;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.storage.catalog.AggregateInputs;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Continuous aggregates as one statement reads them. The name of one expands to the query of {@link
 * AggregateQueries#current}, which is bound with its owner's privileges. Confined to the statement.
 */
final class ContinuousViews {
  private final ActingUser user;
  private final CatalogRelations relations;

  /** The ids of the aggregates whose queries are being bound. */
  private final Deque<Long> expanding = new ArrayDeque<>();

  /** Whether the query for the late rows of an aggregate is being bound. */
  private boolean readingLate;

  ContinuousViews(ActingUser user, CatalogRelations relations) {
    this.user = user;
    this.relations = relations;
  }

  /** What the name of a view stands for. */
  RelNode current(TableDefinition view) {
    List<ColumnDefinition> shown =
        view.columns().stream().filter(column -> !column.isHidden()).toList();
    return user.visible(
        view, () -> relations.typed(rows(view, AggregateQueries::current).rel(), shown));
  }

  /** The part of a view that has a name in {@link AggregateQueries#SCHEMA}, or null. */
  @Nullable Supplier<BoundQuery> part(String name) {
    for (TableDefinition view : user.context().catalog().continuousAggregates()) {
      TableDefinition stale = StaleTable.of(view);
      if (stale == null) {
        continue;
      }
      for (AggregateQueries.Part part : AggregateQueries.Part.values()) {
        if (name.equals(part.name(view))) {
          return () -> part(view, part, part == AggregateQueries.Part.STALE ? stale : view);
        }
      }
    }
    return null;
  }

  private BoundQuery part(TableDefinition view, AggregateQueries.Part part, TableDefinition table) {
    ReadGuard guard = user.guardOfAggregate(() -> requirePart(view));
    QualifiedName name = new QualifiedName(AggregateQueries.SCHEMA, part.name(view));
    return switch (part) {
      case STORED -> relations.scan(table, name, guard, List.of());
      case STALE -> {
        BoundQuery rows = relations.scan(table, name, guard, List.of());
        // The right to read an aggregate is none to read the rows that it has yet to merge.
        yield readingLate ? rows : withoutLateRows(rows);
      }
      case FRESH, WHOLE -> {
        guard.read(view);
        yield relations.typed(
            rows(
                view,
                part == AggregateQueries.Part.FRESH
                    ? AggregateQueries::fresh
                    : AggregateQueries::whole),
            view.columns());
      }
      case LATE -> late(view);
    };
  }

  private static BoundQuery withoutLateRows(BoundQuery stale) {
    RelNode rows = stale.rel();
    List<RexNode> all =
        List.copyOf(rows.getCluster().getRexBuilder().identityProjects(rows.getRowType()));
    int count = StaleTable.LATE_ROWS;
    return new BoundQuery(
        Plans.project(
            rows, all.subList(0, count), rows.getRowType().getFieldNames().subList(0, count)),
        stale.columns().subList(0, count));
  }

  private BoundQuery late(TableDefinition view) {
    if (!expanding.contains(view.id())) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: only " + view.name() + " itself reads its late rows");
    }
    List<ColumnDefinition> columns = AggregateInputs.lateColumns(view, user.context().catalog());
    readingLate = true;
    try {
      return relations.typed(relations.bind(AggregateQueries.late(view, columns)), columns);
    } finally {
      readingLate = false;
    }
  }

  /** Policies filter the whole aggregate, so a user whom they bind may not name its parts. */
  private void requirePart(TableDefinition view) {
    if (expanding.contains(view.id())) {
      return;
    }
    new AccessCheck(user.context()).require(Privilege.SELECT, view);
    if (RowConditions.of(user.context(), view) != null) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: row policies apply to " + view.name() + "; read it by its name");
    }
  }

  private BoundQuery rows(TableDefinition view, Function<AggregateQueries, SqlNode> query) {
    AggregateQueries queries = new AggregateQueries(view, user.context(), relations.planning());
    expanding.push(view.id());
    try {
      return user.asOwnerOf(
          view,
          () -> {
            queries.inputs().forEach(input -> requireAllRows(view, input));
            return relations.bind(query.apply(queries));
          });
    } finally {
      expanding.pop();
    }
  }

  /** What policies show may change while no row does. */
  private void requireAllRows(TableDefinition view, TableDefinition input) {
    if (!user.isDescribing() && RowConditions.of(user.context(), input) != null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "row policies hide rows of table "
              + input.name()
              + " from the owner of the continuous aggregate "
              + view.name()
              + "; create it as a user who sees all of them");
    }
  }
}

package io.phenixdb.planner.convert;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.access.AccessCheck;
import io.phenixdb.planner.catalog.BaseTable;
import io.phenixdb.planner.catalog.PlannedTable;
import io.phenixdb.planner.catalog.ReadGuard;
import io.phenixdb.planner.policy.RowConditions;
import io.phenixdb.planner.time.AggregateTexts;
import io.phenixdb.planner.time.AggregateTexts.Part;
import io.phenixdb.planner.type.PhenixTypeFactory;
import io.phenixdb.storage.access.Privilege;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.schema.Schema;
import org.apache.calcite.schema.Table;
import org.apache.calcite.schema.impl.AbstractSchema;
import org.apache.calcite.sql.SqlNode;

/**
 * Continuous aggregates as one statement reads them: the name of one stands for the query of {@link
 * AggregateTexts#current}, which is planned in the name of its owner. Confined to the statement.
 */
final class ContinuousViews {
  private final PlanningContext context;
  private final ActingUser user;
  private final Function<SqlNode, RelNode> planning;
  private final Map<String, Table> parts = new HashMap<>();

  /** The ids of the aggregates whose queries are being planned. */
  private final Deque<Long> expanding = new ArrayDeque<>();

  /**
   * The views of a catalog.
   *
   * @param planning plans a query whose names are full
   */
  ContinuousViews(PlanningContext context, ActingUser user, Function<SqlNode, RelNode> planning) {
    this.context = context;
    this.user = user;
    this.planning = planning;
  }

  /** What the name of a view stands for. */
  Table current(TableDefinition view) {
    List<ColumnDefinition> shown =
        view.columns().stream().filter(column -> !column.isHidden()).toList();
    return new PlannedTable(
        types -> rowType(shown, types),
        rowType ->
            user.visible(
                view,
                () ->
                    RelOptUtil.createCastRel(rows(view, AggregateTexts::current), rowType, true)));
  }

  /** The schema of the parts of all views. */
  Schema parts() {
    return new AbstractSchema() {
      @Override
      protected Map<String, Table> getTableMap() {
        if (parts.isEmpty()) {
          addParts();
        }
        return parts;
      }
    };
  }

  private void addParts() {
    for (TableDefinition view : context.catalog().tables().values()) {
      TableDefinition stale = StaleTable.of(view);
      if (stale != null) {
        ReadGuard guard = user.guardOfAggregate(() -> requirePart(view));
        parts.put(Part.STORED.name(view), new BaseTable(view, context.statistics(), guard));
        parts.put(Part.STALE.name(view), new BaseTable(stale, context.statistics(), guard));
        parts.put(Part.FRESH.name(view), fresh(view));
      }
    }
  }

  private Table fresh(TableDefinition view) {
    return new PlannedTable(
        types -> rowType(view.columns(), types),
        () -> {
          requirePart(view);
          return rows(view, AggregateTexts::fresh);
        });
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

  private static RelDataType rowType(List<ColumnDefinition> columns, PhenixTypeFactory types) {
    RelDataTypeFactory.Builder builder = types.builder();
    columns.forEach(column -> builder.add(column.name(), types.of(column.type(), true)));
    return builder.build();
  }

  private RelNode rows(TableDefinition view, Function<AggregateTexts, String> query) {
    AggregateTexts texts = new AggregateTexts(view, context.catalog());
    expanding.push(view.id());
    try {
      return user.asOwnerOf(
          view,
          () -> {
            texts.inputs().forEach(input -> requireAllRows(view, input));
            return planning.apply(PhenixParser.parseQuery(query.apply(texts)));
          });
    } finally {
      expanding.pop();
    }
  }

  /** What policies show may change while no row does. */
  private void requireAllRows(TableDefinition view, TableDefinition input) {
    if (RowConditions.of(user.context(), input) != null) {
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

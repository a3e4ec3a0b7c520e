package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows that have one of several values in a key or indexed column by a lookup for each
 * value, where that is cheaper than a scan.
 *
 * <pre>
 * SegmentScan(id IN (1, 2))      KeyLookupJoin(id)
 *                                  Values(1, 2)
 * </pre>
 */
record KeyListLowering(AccessPath path, AccessPathLowering access, PlanLowering lowering) {

  /** The lookups in a unique key or one of some indexes, or null. */
  @Nullable PhysicalPlan lower(RelNode rel, List<LookupIndex> indexes) {
    for (RexNode conjunct : path.conjuncts()) {
      KeyList list = KeyList.of(conjunct, rel.getCluster().getRexBuilder());
      if (list == null
          || (list.values().size() * AccessPathLowering.ROWS_A_LOOKUP
                  > path.optTable().getRowCount()
              && !Rule.KEY_LIST.isForced())
          || !comparable(list)) {
        continue;
      }
      List<Integer> column = List.of(list.field());
      List<KeyDefinition> keys = path.table().keys();
      for (int key = 0; key < keys.size(); key++) {
        if (keys.get(key).columns().equals(column)) {
          PlanNotes notes = lowering.notes(rel, "by unique key " + keys.get(key).name());
          return lookups(list, conjunct, key, null, notes);
        }
      }
      for (LookupIndex index : indexes) {
        if (index.columns().equals(column)) {
          PlanNotes notes = lowering.notes(rel, "by " + index.description());
          return lookups(list, conjunct, -1, index, notes);
        }
      }
    }
    return null;
  }

  /** Whether the values can be looked up as they are: a cast could change or refuse one. */
  private boolean comparable(KeyList list) {
    if (list.field() >= path.table().columns().size()) {
      return false;
    }
    if (!list.isArray()) {
      return list.values().stream().allMatch(value -> access.sameLayout(list.field(), value));
    }
    DataType element = lowering.expression(list.values().getFirst()).type().component();
    return element != null
        && lookupType(element).equals(lookupType(path.table().columns().get(list.field()).type()));
  }

  /** The widest type of the same form: values keep their meaning in it. */
  private static DataType lookupType(DataType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT -> DataType.BIGINT;
      case VARCHAR -> DataType.VARCHAR;
      case VARBINARY -> DataType.VARBINARY;
      case TIME -> DataType.TIME;
      case TIMESTAMP -> DataType.TIMESTAMP;
      case TIMESTAMP_TZ -> DataType.TIMESTAMP_TZ;
      case DECIMAL ->
          DataType.decimal(
              type.precision() <= DataType.MAX_LONG_DECIMAL_PRECISION
                  ? DataType.MAX_LONG_DECIMAL_PRECISION
                  : DataType.MAX_DECIMAL_PRECISION,
              type.scale());
      default -> type;
    };
  }

  private PhysicalPlan lookups(
      KeyList list, RexNode conjunct, int key, @Nullable LookupIndex index, PlanNotes notes) {
    List<RexNode> rest = new ArrayList<>(path.conjuncts());
    rest.remove(conjunct);
    AccessPathLowering.Output output = access.output(rest);
    int count = list.values().size();
    PhysicalPlan values = values(list, new PlanNotes(count, count, List.of()));
    List<PlanColumn> columns = new ArrayList<>(values.columns());
    columns.addAll(output.columns());
    Expression filter = output.filter();
    PhysicalPlan read =
        new PhysicalPlan.KeyLookupJoin(
            values,
            path.table(),
            key,
            index,
            List.of(new Expression.Column(0, values.columns().getFirst().type())),
            null,
            output.tableColumns(),
            path.tiers(),
            JoinKind.INNER,
            filter == null ? null : ColumnPositions.moved(filter, position -> position + 1),
            columns,
            notes);
    List<Expression> kept = new ArrayList<>();
    for (int i = 0; i < output.wanted(); i++) {
      kept.add(new Expression.Column(i + 1, output.columns().get(i).type()));
    }
    return new PhysicalPlan.Project(
        read, kept, output.columns().subList(0, output.wanted()), notes);
  }

  /** The values of a list as rows, each once. */
  private PhysicalPlan values(KeyList list, PlanNotes notes) {
    var column = path.table().columns().get(list.field());
    DataType type = lookupType(column.type());
    List<PlanColumn> columns = List.of(new PlanColumn(column.name(), type, true));
    PhysicalPlan rows =
        list.isArray()
            ? elements(lowering.expression(list.values().getFirst()), columns, notes)
            : new PhysicalPlan.Values(
                list.values().stream()
                    .map(value -> List.of(cast(lowering.expression(value), type)))
                    .toList(),
                columns,
                notes);
    return list.isDistinct()
        ? rows
        : new PhysicalPlan.Aggregate(
            rows, List.of(0), List.of(List.of(0)), List.of(), columns, notes);
  }

  private static PhysicalPlan elements(
      Expression array, List<PlanColumn> columns, PlanNotes notes) {
    DataType element = Objects.requireNonNull(array.type().component());
    PlanColumn column = columns.getFirst();
    PhysicalPlan elements =
        new PhysicalPlan.TableFunction(
            new PhysicalPlan.Values(List.of(List.of()), List.of(), notes),
            "UNNEST",
            List.of(array),
            false,
            false,
            List.of(new PlanColumn(column.name(), element, true)),
            notes);
    return new PhysicalPlan.Project(
        elements, List.of(cast(new Expression.Column(0, element), column.type())), columns, notes);
  }

  private static Expression cast(Expression value, DataType type) {
    return value.type().equals(type) ? value : new Expression.Cast(value, type, false);
  }
}

package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.optimizer.adapter.segment.TableIndexes;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PathSpecification.Step;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the vertices of one table for an algorithm. If the policies or VERTEX_WHERE compare the
 * tenant column with some values, and an index begins with that column, only the rows of those
 * tenants are read. The caller still tests each vertex. Thread-safe.
 */
final class TenantVertices {
  private final PhysicalPlan.GraphAlgorithm plan;
  private final Step step;
  private final List<Restriction> restrictions = new ArrayList<>();

  /** A column of the table, and values that read nothing but the values of outer rows. */
  private record Restriction(int ordinal, List<Evaluator> values) {}

  private record Equality(int ordinal, Expression value) {}

  TenantVertices(
      PhysicalPlan.GraphAlgorithm plan, Step step, Function<Expression, Evaluator> compiler) {
    this.plan = plan;
    this.step = step;
    plan.elements().permitted().stream()
        .filter(permitted -> permitted.table() == step.table())
        .forEach(permitted -> collect(permitted.condition(), permitted, compiler));
    collect(step.condition(), step, compiler);
  }

  private void collect(
      @Nullable Expression condition, Step owner, Function<Expression, Evaluator> compiler) {
    if (!(condition instanceof Expression.Call call)) {
      return;
    }
    if (call.function() == LogicOperator.AND || call.function() == LogicOperator.IS_TRUE) {
      call.arguments().forEach(each -> collect(each, owner, compiler));
      return;
    }
    List<Equality> choices = new ArrayList<>();
    if (addChoices(call, owner, choices)
        && choices.stream().map(Equality::ordinal).distinct().count() == 1) {
      restrictions.add(
          new Restriction(
              choices.getFirst().ordinal(),
              choices.stream().map(Equality::value).map(compiler).toList()));
    }
  }

  /** Whether a condition is an OR of equalities, which are then in the list. */
  private boolean addChoices(Expression condition, Step owner, List<Equality> choices) {
    if (!(condition instanceof Expression.Call call)) {
      return false;
    }
    if (call.function() == LogicOperator.OR) {
      return call.arguments().stream().allMatch(each -> addChoices(each, owner, choices));
    }
    int outerValues = plan.elements().outerValues();
    for (int side = 0; call.function() == LogicOperator.EQUAL && side < 2; side++) {
      Expression value = call.arguments().get(1 - side);
      if (call.arguments().get(side) instanceof Expression.Column column
          && column.index() >= outerValues
          && column.type().kind() == value.type().kind()
          && isKnownBeforehand(value)) {
        return choices.add(new Equality(owner.columns().get(column.index() - outerValues), value));
      }
    }
    return false;
  }

  private boolean isKnownBeforehand(Expression value) {
    return value instanceof Expression.Column column
        ? column.index() < plan.elements().outerValues()
        : Immutability.isSteadyInStatement(value) && !Operands.hasSubquery(value);
  }

  /** The vertices, in the order of their keys. */
  int[] find(GraphReader graph, List<ColumnVector> outerValues, ExecutionContext context) {
    VertexTable vertices = plan.graph().vertexTables().get(step.table());
    long[] rowIds = tenantRows(vertices.tableId(), Batch.of(1, outerValues), context);
    if (rowIds == null) {
      return graph.vertices(List.of(step.table()));
    }
    TableReader table = ElementTable.reader(ElementTable.of(vertices.tableId(), context), context);
    ScanStatistics statistics = context.statistics(plan);
    int[] key = vertices.keyColumns().stream().mapToInt(Integer::intValue).toArray();
    IntStream.Builder found = IntStream.builder();
    for (int from = 0; from < rowIds.length; from += Batch.TARGET_ROWS) {
      context.checkCancelled();
      int[] ids = new int[Math.min(Batch.TARGET_ROWS, rowIds.length - from)];
      long[] some = Arrays.copyOfRange(rowIds, from, from + ids.length);
      graph.vertexIds(step.table(), table.peek(some, some.length, key, statistics), ids);
      Arrays.stream(ids).filter(id -> id >= 0).forEach(found);
    }
    return found
        .build()
        .distinct()
        .boxed()
        .sorted(graph::compareVertices)
        .mapToInt(id -> id)
        .toArray();
  }

  /** Null if no index finds them, or if they are so many that reading all rows is faster. */
  private long @Nullable [] tenantRows(long tableId, Batch outer, ExecutionContext context) {
    Catalog catalog = context.transaction().catalog();
    if (restrictions.isEmpty()
        || !(catalog.table(tableId) instanceof TableDefinition table)
        || !(catalog.tenantColumn(tableId) instanceof ColumnDefinition tenant)
        || tenant.type().isLinguistic()) {
      return null;
    }
    int ordinal = table.ordinalOf(tenant.id());
    Restriction restriction =
        restrictions.stream().filter(each -> each.ordinal() == ordinal).findFirst().orElse(null);
    if (restriction == null
        || TableIndexes.of(table, catalog).stream()
            .noneMatch(index ->
                index.columns().getFirst() == ordinal && !TableIndexes.isPartial(table, index))) {
      return null;
    }
    TableReader reader = context.transaction().read(table);
    IndexPrefix index = new IndexPrefix(List.of(ordinal), "tenant column");
    try {
      long[] rowIds =
          restriction.values().stream()
              .map(value -> Batch.of(1, value.evaluate(outer, context)))
              .filter(key -> !key.hasNullAt(0))
              .flatMapToLong(key -> Arrays.stream(reader.lookupAll(index, key, 0)))
              .toArray();
      return rowIds.length > reader.estimatedRows() / 2 ? null : rowIds;
    } catch (DatabaseException failure) {
      context.checkCancelled();
      return null; // The condition raises the error itself if a row reaches that value.
    }
  }
}

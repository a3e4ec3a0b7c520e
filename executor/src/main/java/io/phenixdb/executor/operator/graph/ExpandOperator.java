package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.executor.operator.join.JoinedRows;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The edges of one edge table at the vertices of the input, read through the adjacency. */
public final class ExpandOperator implements Operator {
  /** Vertices that are expanded together; bounds what a few of high degree take at once. */
  private static final int VERTICES_AT_ONCE = 256;

  private static final int FIRST_COUNTED_EDGES = 64;

  private static final Set<TypeKind> INTEGERS =
      Set.of(TypeKind.SMALLINT, TypeKind.INTEGER, TypeKind.BIGINT);

  private final PhysicalPlan.Expand plan;
  private final Operator input;
  private final List<Evaluator> vertexKey;
  private final @Nullable Evaluator condition;
  private final int[] columns;

  /** Whether it reads only the ends of edges, which the adjacency then gives without their rows. */
  private final boolean readsOnlyEnds;

  /** An expansion; the condition reads input columns then edge columns. */
  public ExpandOperator(
      PhysicalPlan.Expand plan,
      Operator input,
      List<Evaluator> vertexKey,
      @Nullable Evaluator condition) {
    this.plan = plan;
    this.input = input;
    this.vertexKey = List.copyOf(vertexKey);
    this.condition = condition;
    this.columns = plan.tableColumns().stream().mapToInt(Integer::intValue).toArray();
    this.readsOnlyEnds = plan.tableColumns().stream().allMatch(this::isIntegerEnd);
  }

  private EdgeTable edgeTable() {
    return plan.graph().edgeTables().get(plan.edgeTable());
  }

  /** Equal values of other types may differ, as 1.0 and 1.00 do. */
  private boolean isIntegerEnd(int column) {
    return (edgeTable().sourceColumns().equals(List.of(column))
            || edgeTable().destinationColumns().equals(List.of(column)))
        && INTEGERS.contains(plan.table().columns().get(column).type().kind());
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return new ExpandCursor(input.open(context), context);
  }

  private final class ExpandCursor implements BatchCursor {
    private final BatchCursor cursor;
    private final ExecutionContext context;
    private final GraphReader graph;
    private final TableReader table;
    private final ScanStatistics statistics;
    private final EdgeFilter edges;
    private final EdgeFilter reversed;
    private final int vertexTable;
    private final int farVertexTable;
    private final Expansion expansion = new Expansion();
    private final Expansion atOneEnd = new Expansion();
    private @Nullable Batch batch;
    private int[] ids = {};

    /** The vertices at the other end, if the input gives them. */
    private int @Nullable [] farIds;

    private int row;
    private int[] rows = {};
    private int next;

    ExpandCursor(BatchCursor cursor, ExecutionContext context) {
      this.cursor = cursor;
      this.context = context;
      this.graph = context.transaction().read(plan.graph());
      this.table = context.transaction().read(plan.table());
      this.statistics = context.statistics(plan);
      EdgeTable edge = edgeTable();
      this.edges =
          EdgeFilter.of(
              plan.outgoing() ? EdgeFilter.Direction.OUT : EdgeFilter.Direction.IN,
              plan.edgeTable());
      this.reversed = edges.reversed();
      this.vertexTable = plan.outgoing() ? edge.sourceVertexTable() : edge.destinationVertexTable();
      this.farVertexTable =
          plan.outgoing() ? edge.destinationVertexTable() : edge.sourceVertexTable();
    }

    @Override
    public @Nullable Batch next() {
      while (true) {
        context.checkCancelled();
        Batch current = batch;
        if (current != null && next < expansion.count()) {
          Batch result = edges(current);
          if (result != null) {
            return result;
          }
          continue;
        }
        if (current == null || row >= current.size()) {
          current = cursor.next();
          if (current == null) {
            return null;
          }
          batch = current;
          row = 0;
          ids = GraphKeys.vertices(graph, vertexTable, vertexKey, current, context);
          if (plan.farKey() instanceof List<Integer> key) {
            farIds =
                GraphKeys.vertices(
                    graph,
                    farVertexTable,
                    key.stream().map(current::column).toArray(ColumnVector[]::new),
                    current.size());
          }
        }
        expand(current.size());
      }
    }

    private void expand(int size) {
      int[] vertices = new int[VERTICES_AT_ONCE];
      rows = new int[VERTICES_AT_ONCE];
      int count = 0;
      while (row < size && count < VERTICES_AT_ONCE) {
        if (ids[row] >= 0) {
          rows[count] = row;
          vertices[count++] = ids[row];
        }
        row++;
      }
      expansion.clear();
      next = 0;
      long touched = 0;
      if (farIds instanceof int[] far) {
        for (int i = 0; i < count; i++) {
          touched += addEdgesBetween(i, vertices[i], far[rows[i]]);
        }
      } else {
        graph.expand(vertices, count, edges, expansion);
        touched = expansion.count();
      }
      OperatorProfile profile = context.profile(plan);
      if (profile != null) {
        profile.addEdges(touched);
      }
    }

    /** Looks at the end that has fewer edges; returns how many it has. */
    private int addEdgesBetween(int origin, int near, int far) {
      if (far < 0) {
        return 0;
      }
      boolean atNear = hasFewerEdges(near, far);
      atOneEnd.clear();
      graph.expand(new int[] {atNear ? near : far}, 1, atNear ? edges : reversed, atOneEnd);
      for (int edge = 0; edge < atOneEnd.count(); edge++) {
        if (atOneEnd.neighbors()[edge] == (atNear ? far : near)) {
          expansion.add(origin, far, plan.edgeTable(), atOneEnd.edgeRows()[edge]);
        }
      }
      return atOneEnd.count();
    }

    /** Counts edges only as far as it takes to tell. */
    private boolean hasFewerEdges(int near, int far) {
      for (long most = FIRST_COUNTED_EDGES; ; most *= 4) {
        long atNear = graph.topology().expansionCost(near, edges, most);
        long atFar = graph.topology().expansionCost(far, reversed, most);
        if (Math.min(atNear, atFar) <= most) {
          return atNear <= atFar;
        }
      }
    }

    private @Nullable Batch edges(Batch current) {
      int count = Math.min(Batch.TARGET_ROWS, expansion.count() - next);
      long[] rowIds = new long[count];
      System.arraycopy(expansion.edgeRows(), next, rowIds, 0, count);
      count = readsOnlyEnds ? count : table.batchRows(rowIds, count, columns, statistics);
      int first = rows[expansion.origins()[next]];
      int last = first;
      int[] lefts = new int[count];
      for (int i = 0; i < count; i++) {

        last = rows[expansion.origins()[next + i]];
        lefts[i] = last - first;
      }
      Batch left = LimitOperator.range(current, first, last - first + 1);
      Batch right = readsOnlyEnds ? ends(count) : table.fetch(rowIds, count, columns, statistics);
      next += count;
      return JoinedRows.join(JoinKind.INNER, left, lefts, right, condition, context);
    }

    /** The columns of the next edges, from the keys of their vertices. */
    private Batch ends(int count) {
      List<Integer> nearKey =
          plan.outgoing() ? edgeTable().sourceColumns() : edgeTable().destinationColumns();
      ColumnVector[] values = new ColumnVector[columns.length];
      for (int i = 0; i < values.length; i++) {
        boolean near = nearKey.equals(List.of(columns[i]));
        int[] vertices = new int[count];
        for (int edge = 0; edge < count; edge++) {
          vertices[edge] =
              near
                  ? ids[rows[expansion.origins()[next + edge]]]
                  : expansion.neighbors()[next + edge];
        }
        LongColumn keys =
            (LongColumn)
                graph.vertexKeys(near ? vertexTable : farVertexTable, vertices, count).column(0);
        values[i] =
            new LongColumn(
                plan.table().columns().get(columns[i]).type(), keys.values(), null, count);
      }
      return Batch.of(count, values);
    }

    @Override
    public void close() {
      cursor.close();
    }
  }
}

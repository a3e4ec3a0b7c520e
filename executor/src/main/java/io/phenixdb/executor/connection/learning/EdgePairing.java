package io.phenixdb.executor.connection.learning;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.EdgeLearning;
import io.phenixdb.storage.engine.EdgeLearning.MissingEdge;
import io.phenixdb.storage.engine.EdgeLearning.UsedEdge;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Finds the learned edges that one statement has used, among those that its user may see. Used
 * once.
 *
 * <ul>
 *   <li>A statement uses every edge between the vertices that it returns.
 *   <li>A vertex is assumed to come from the latest vertex of its context that is adjacent,
 *       preferably by a forward edge. The time between does not matter.
 *   <li>In a table of shortcuts, it also uses the edges from the last two vertices, or misses them.
 * </ul>
 */
final class EdgePairing {
  /** Edges that are looked at for one statement; the rest is skipped. */
  private static final int MAX_LOOKS = 1 << 14;

  /** How many steps of a path a shortcut may span. */
  private static final int SHORTCUT_STEPS = 2;

  /** The vertices of a statement are used together if they are no more than these. */
  private static final int MAX_TOGETHER = 8;

  private final PropertyGraphDefinition graph;
  private final Map<Long, TracedPlan.Policy> policies;
  private final ExecutionContext execution;
  private final GraphReader reader;
  private final EdgeFilter outgoing;
  private final EdgeFilter incoming;
  private final List<UsedEdge> used = new ArrayList<>();
  private final List<MissingEdge> missing = new ArrayList<>();
  private final Expansion found = new Expansion(2);
  private int looks;

  EdgePairing(
      GraphSnapshot snapshot, Map<Long, TracedPlan.Policy> policies, ExecutionContext execution) {
    this.graph = snapshot.graph();
    this.policies = policies;
    this.execution = execution;
    this.reader = snapshot.reader();
    this.outgoing = snapshot.outgoing();
    this.incoming = snapshot.incoming();
  }

  /**
   * What the statement has used.
   *
   * @param trail the earlier vertices of its context, the latest first
   */
  EdgeLearning.Reading of(List<Vertex> returned, List<Vertex> trail) {
    int[] own = new VertexIds(returned, reader).all();
    VertexIds earlier = new VertexIds(trail, reader);
    if (own.length > 1) {
      useAllBetween(own);
    }
    for (int vertex : own) {
      // To read the same row again is no step.
      if (earlier.has(0) && earlier.get(0) != vertex) {
        useLatest(earlier, vertex);
      }
    }
    for (int table : outgoing.edgeTables()) {
      if (graph.edgeTables().get(table).shortcuts() && own.length <= MAX_TOGETHER) {
        useShortcuts(table, own, earlier);
      }
    }
    return new EdgeLearning.Reading(
        graph.id(),
        execution.statementStart().toEpochMilli(),
        reader.vertexIdSpace(),
        own,
        distinct(used),
        distinct(missing));
  }

  private static <T> List<T> distinct(List<T> edges) {
    return switch (edges.size()) {
      case 0 -> List.of();
      case 1 -> List.of(edges.getFirst());
      default -> List.copyOf(new LinkedHashSet<>(edges));
    };
  }

  private void useAllBetween(int[] vertices) {
    int[] sorted = vertices.clone();
    Arrays.sort(sorted);
    for (int vertex : vertices) {
      if (mayLookAt(reader.topology().edgesAt(vertex, outgoing))) {
        reader.expand(new int[] {vertex}, 1, outgoing, found);
        use(neighbor -> neighbor != vertex && Arrays.binarySearch(sorted, neighbor) >= 0);
      }
    }
  }

  private void useLatest(VertexIds earlier, int vertex) {
    for (int i = 0; earlier.has(i); i++) {
      int other = earlier.get(i);
      if (other != vertex
          && isPermitted(other)
          && (useBetween(other, vertex) || useBetween(vertex, other))) {
        return;
      }
    }
  }

  private void useShortcuts(int table, int[] own, VertexIds earlier) {
    for (int vertex : own) {
      for (int i = 0; i < SHORTCUT_STEPS && earlier.has(i) && earlier.get(0) != vertex; i++) {
        useOrMiss(table, earlier.get(i), vertex);
      }
      for (int other : own) {
        useOrMiss(table, other, vertex);
      }
    }
  }

  private void useOrMiss(int table, int source, int destination) {
    EdgeTable edges = graph.edgeTables().get(table);
    if (source != destination
        && reader.vertexTable(source) == edges.sourceVertexTable()
        && reader.vertexTable(destination) == edges.destinationVertexTable()
        && isPermitted(source)
        && !useBetween(source, destination)
        && rowOf(source) > 0
        && rowOf(destination) > 0) {
      missing.add(new MissingEdge(table, rowOf(source), rowOf(destination)));
    }
  }

  /** Uses the edges from vertex to vertex, looked for at the end that has fewer. */
  private boolean useBetween(int source, int destination) {
    int leaving = reader.topology().edgesAt(source, outgoing);
    int arriving = reader.topology().edgesAt(destination, incoming);
    if (!mayLookAt(Math.min(leaving, arriving))) {
      return false;
    } else if (leaving <= arriving) {
      reader.expandTo(source, destination, outgoing, found);
    } else {
      reader.expandTo(destination, source, incoming, found);
    }
    return use(_ -> true);
  }

  /** Takes some edges from the statement's budget, and makes room for them. */
  private boolean mayLookAt(int edges) {
    found.clear();
    if (edges > MAX_LOOKS - looks) {
      return false;
    }
    looks += edges;
    return true;
  }

  /**
   * Uses the visible edges of the last expansion that lead to some neighbours, if there are any.
   */
  private boolean use(IntPredicate neighbors) {
    boolean any = false;
    for (int i = 0; i < found.count(); i++) {
      int table = found.edgeTables()[i];
      if (neighbors.test(found.neighbors()[i])
          && isPermitted(graph.edgeTables().get(table).tableId(), found.edgeRows()[i])) {
        // The transaction's own rows get other ids when it commits.
        if (found.edgeRows()[i] >= 0) {
          used.add(new UsedEdge(table, found.edgeRows()[i]));
        }
        any = true;
      }
    }
    return any;
  }

  /** An earlier vertex may have been hidden since, or its key given to another tenant's row. */
  private boolean isPermitted(int vertex) {
    return policies.isEmpty()
        || isPermitted(
            graph.vertexTables().get(reader.vertexTable(vertex)).tableId(), rowOf(vertex));
  }

  private boolean isPermitted(long tableId, long rowId) {
    if (!(policies.get(tableId) instanceof TracedPlan.Policy policy)) {
      return true;
    }
    Transaction transaction = execution.transaction();
    Batch row =
        transaction
            .read(requireNonNull(transaction.catalog().table(tableId)))
            .peek(new long[] {rowId}, 1, policy.columns(), new ScanStatistics());
    return Selection.positions(policy.condition(), row, new int[1], execution) > 0;
  }

  private long rowOf(int vertex) {
    long[] row = new long[1];
    reader.vertexRows(new int[] {vertex}, 1, row);
    return row[0];
  }
}

package io.phenixdb.storage.table.search;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.engine.read.RowSource;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.HalfLives;
import io.phenixdb.storage.index.pgm.LearningRule;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot of the learned state of one edge table. Probabilities are computed on demand, so
 * that they match the edges that the transaction sees. Confined to the view's thread.
 */
final class LearnedEdgeReader implements LearnedEdges {
  /** Edges whose probabilities are remembered. */
  private static final int MAX_KNOWN = 1 << 18;

  private static final int VERTICES_AT_ONCE = 256;

  private final GraphView graph;
  private final int edgeTable;
  private final EdgeTable definition;
  private final TableReader edges;
  private final @Nullable TableReader learned;
  private final EdgeKeys keys;
  private final EdgeTenants tenants;
  private final long atMillis;
  private final Map<Long, Double> known = new HashMap<>();
  private final Map<Long, Integer> halfLifeOfTenant = new HashMap<>();

  /**
   * A reader.
   *
   * @param atMillis the moment, in milliseconds since 1970
   */
  LearnedEdgeReader(GraphView graph, int edgeTable, RowSource source, long atMillis) {
    this.graph = graph;
    this.edgeTable = edgeTable;
    this.definition = graph.definition().edgeTables().get(edgeTable);
    this.edges = source.reader(definition.tableId());
    this.learned =
        definition.isLearned() ? source.learnedReader(definition.learnedTableId()) : null;
    this.keys = new EdgeKeys(graph.definition(), edgeTable, source.catalog());
    this.tenants = new EdgeTenants(graph, definition, keys, source);
    this.atMillis = atMillis;
  }

  @Override
  public double[] probabilities(long[] edgeRows) {
    if (known.size() > MAX_KNOWN) {
      known.clear();
    }
    long[] unknown = Arrays.stream(edgeRows).filter(row -> !known.containsKey(row)).toArray();
    if (unknown.length > 0) {
      Expansion out = leaving(sourcesOf(unknown));
      double[] found = probabilities(out, 0, counts(rows(out, 0)));
      for (int edge = 0; edge < found.length; edge++) {
        known.put(out.edgeRows()[edge], found[edge]);
      }
    }
    return Arrays.stream(edgeRows)
        .mapToDouble(row -> known.getOrDefault(row, Double.NaN))
        .toArray();
  }

  /** The visible vertices that some edges leave, each once. */
  private int[] sourcesOf(long[] edgeRows) {
    Batch ends = keys.ends(edges, edgeRows);
    return IntStream.range(0, ends.size())
        .map(row ->
            graph.visibleVertex(definition.sourceVertexTable(), ends, keys.positions(true), row))
        .filter(vertex -> vertex >= 0)
        .distinct()
        .toArray();
  }

  private Expansion leaving(int[] vertices) {
    Expansion out = new Expansion();
    graph.expand(vertices, vertices.length, EdgeFilter.of(Direction.OUT, edgeTable), out);
    return out;
  }

  private static long[] rows(Expansion out, int first) {
    return Arrays.copyOfRange(out.edgeRows(), first, out.count());
  }

  /** The probabilities of the last edges of an expansion, among those of the same vertex. */
  private static double[] probabilities(Expansion out, int first, double[] counts) {
    double[] all = new double[counts.length];
    forEachVertex(
        out,
        first,
        (from, to) -> {
          double[] own = LearningRule.probabilities(Arrays.copyOfRange(counts, from, to));
          System.arraycopy(own, 0, all, from, own.length);
        });
    return all;
  }

  @Override
  public double[] counts(long[] edgeRows) {
    if (learned == null) {
      return new double[edgeRows.length];
    }
    Batch ends = keys.ends(edges, edgeRows);
    return counts(ends, uses(ends));
  }

  private double[] counts(Batch ends, EdgeUse[] uses) {
    double[] counts = new double[uses.length];
    int[] used =
        IntStream.range(0, uses.length).filter(i -> !uses[i].equals(EdgeUse.NONE)).toArray();
    long[] owners = tenants.of(ends.select(used, used.length));
    for (int i = 0; i < used.length; i++) {
      int halfLife =
          halfLifeOfTenant.computeIfAbsent(owners[i], tenant -> halfLives(tenant).best());
      counts[used[i]] = uses[used[i]].count(halfLife, atMillis);
    }
    return counts;
  }

  private EdgeUse[] uses(Batch ends) {
    EdgeUse[] uses = LearnedRows.read(requireNonNull(learned), keys, ends);
    for (int i = 0; i < uses.length; i++) {
      if (!uses[i].equals(EdgeUse.NONE) && !uses[i].isShortcut() && uses[i].isForgotten(atMillis)) {
        uses[i] = EdgeUse.NONE;
      }
    }
    return uses;
  }

  @Override
  public void forEach(Consumer<LearnedEdge> consumer) {
    int[] vertices = learnedVertices();
    for (int first = 0; first < vertices.length; first += VERTICES_AT_ONCE) {
      int[] some =
          Arrays.copyOfRange(vertices, first, Math.min(vertices.length, first + VERTICES_AT_ONCE));
      Expansion out = leaving(some);
      Batch ends = keys.ends(edges, rows(out, 0));
      EdgeUse[] uses = uses(ends);
      double[] counts = counts(ends, uses);
      double[] probabilities = probabilities(out, 0, counts);
      forEachVertex(
          out,
          0,
          (from, to) -> {
            boolean forgotten = Arrays.stream(uses, from, to).allMatch(EdgeUse.NONE::equals);
            for (int edge = from; !forgotten && edge < to; edge++) {
              double ofUse = Math.max(0, counts[edge]) / LearningRule.strength(counts[edge]);
              consumer.accept(
                  new LearnedEdge(
                      some[out.origins()[edge]],
                      out.neighbors()[edge],
                      probabilities[edge],
                      probabilities[edge] * ofUse,
                      uses[edge]));
            }
          });
    }
  }

  @Override
  public long[] edgesBetween(byte[] source, byte[] destination) {
    int from = graph.visibleVertex(definition.sourceVertexTable(), source);
    int to = graph.visibleVertex(definition.destinationVertexTable(), destination);
    Expansion out = new Expansion();
    if (from >= 0 && to >= 0) {
      graph.expandTo(from, to, EdgeFilter.of(Direction.OUT, edgeTable), out);
    }
    return rows(out, 0);
  }

  /** The visible vertices with an edge that was used. */
  private int[] learnedVertices() {
    IntStream.Builder vertices = IntStream.builder();
    if (learned != null) {
      LearnedRows.forEach(
          learned,
          (key, _) -> {
            if (key.isOfEdge()) {
              vertices.add(graph.visibleVertex(definition.sourceVertexTable(), key.source()));
            }
          });
    }
    return vertices.build().filter(vertex -> vertex >= 0).distinct().toArray();
  }

  /**
   * How likely edges are compared with the others of their vertex in an expansion: 1 on average.
   *
   * @param first where the edges of this table begin, which are the last of the expansion
   */
  double[] likelihoods(Expansion out, int first) {
    double[] counts = counts(rows(out, first));
    double[] likelihoods = probabilities(out, first, counts);
    forEachVertex(
        out,
        first,
        (from, to) -> {
          boolean unused = Arrays.stream(counts, from, to).allMatch(count -> count == 0);
          for (int edge = from; edge < to; edge++) {
            likelihoods[edge] = unused ? 1 : likelihoods[edge] * (to - from);
          }
        });
    return likelihoods;
  }

  @FunctionalInterface
  private interface EdgesOfVertex {
    void accept(int from, int to);
  }

  /** Visits the last edges of an expansion by their vertex. Positions count from the first. */
  private static void forEachVertex(Expansion out, int first, EdgesOfVertex visitor) {
    int from = first;
    for (int edge = first + 1; edge <= out.count(); edge++) {
      if (edge == out.count() || out.origins()[edge] != out.origins()[from]) {
        visitor.accept(from - first, edge - first);
        from = edge;
      }
    }
  }

  @Override
  public long[] tenants(long[] edgeRows) {
    return tenants.haveColumn()
        ? tenants.of(keys.ends(edges, edgeRows))
        : tenants.withoutColumn(edgeRows.length);
  }

  @Override
  public HalfLives halfLives(long tenant) {
    return learned == null
        ? HalfLives.NONE
        : new HalfLives(
            LearnedRows.read(learned, List.of(CountKey.ofHalfLives(tenant)))[0].counts());
  }

  @Override
  public Prediction predict(long edgeRow) {
    long[] rows = rows(leaving(sourcesOf(new long[] {edgeRow})), 0);
    int edge = rows.length - 1;
    while (edge >= 0 && rows[edge] != edgeRow) {
      edge--;
    }
    double[] predictions = new double[LearningRule.HALF_LIVES];
    if (edge < 0) {
      Arrays.fill(predictions, 1);
      return new Prediction(predictions, 0);
    }
    Batch ends = keys.ends(edges, rows);
    long[] owners = tenants.of(ends);
    EdgeUse[] uses = uses(ends);
    for (int halfLife = 0; halfLife < predictions.length; halfLife++) {
      double total = 0;
      for (int i = 0; i < rows.length; i++) {
        if (owners[i] == owners[edge]) {
          total += LearningRule.strength(uses[i].count(halfLife, atMillis));
        }
      }
      predictions[halfLife] = LearningRule.strength(uses[edge].count(halfLife, atMillis)) / total;
    }
    long owner = owners[edge];
    return new Prediction(
        predictions, (int) Arrays.stream(owners).filter(each -> each == owner).count());
  }
}

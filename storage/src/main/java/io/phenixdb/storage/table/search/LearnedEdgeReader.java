package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.LearnedTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.HalfLives;
import io.phenixdb.storage.index.pgm.LearningRule;
import io.phenixdb.storage.index.pgm.LearningRule.Shares;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot of the learned state of one edge table, which is kept for pairs of vertices.
 * Probabilities are computed on demand, so that they match the edges that the transaction sees.
 * Confined to the view's thread.
 */
final class LearnedEdgeReader implements LearnedEdges {
  /** Vertices whose shares are remembered. */
  private static final int MAX_SHARES = 1 << 16;

  private static final int VERTICES_AT_ONCE = 1024;
  private static final int UNKNOWN = -1;
  private final GraphView graph;
  private final int edgeTable;
  private final EdgeTable definition;
  private final TableReader edges;
  private final @Nullable TableReader learned;
  private final long atMillis;
  private final Map<Integer, Shares> sharesOf = new HashMap<>();
  private int halfLife = UNKNOWN;

  /**
   * A reader.
   *
   * @param edges the edge table's rows
   * @param learned what is learned of them; null when that is nothing
   * @param atMillis the moment, in milliseconds since 1970
   */
  LearnedEdgeReader(
      GraphView graph,
      int edgeTable,
      EdgeTable definition,
      TableReader edges,
      @Nullable TableReader learned,
      long atMillis) {
    this.graph = graph;
    this.edgeTable = edgeTable;
    this.definition = definition;
    this.edges = edges;
    this.learned = learned;
    this.atMillis = atMillis;
  }

  /** Whether anything is known. */
  boolean knowsAnything() {
    return learned != null && learned.estimatedRows() > 0;
  }

  @Override
  public double[] probabilities(long[] edgeRows, int count) {
    int[] sourceColumns = IntStream.range(0, definition.sourceColumns().size()).toArray();
    int[] destinationColumns =
        IntStream.range(sourceColumns.length, 2 * sourceColumns.length)
            .limit(definition.destinationColumns().size())
            .toArray();
    int[] columns =
        IntStream.concat(
                definition.sourceColumns().stream().mapToInt(Integer::intValue),
                definition.destinationColumns().stream().mapToInt(Integer::intValue))
            .toArray();
    Batch ends = edges.fetch(edgeRows, count, columns, new ScanStatistics());
    int[] places = new int[count];
    int[] sources = new int[count];
    int[] destinations = new int[count];
    int complete = 0;
    for (int row = 0; row < count; row++) {
      sources[complete] =
          graph.visibleVertex(definition.sourceVertexTable(), ends, sourceColumns, row);
      destinations[complete] =
          graph.visibleVertex(definition.destinationVertexTable(), ends, destinationColumns, row);
      if (sources[complete] >= 0 && destinations[complete] >= 0) {
        places[complete++] = row;
      }
    }
    learnShares(Arrays.copyOf(sources, complete));
    double[] counts = counts(uses(sources, destinations, complete));
    double[] probabilities = new double[count];
    Arrays.fill(probabilities, Double.NaN);
    for (int i = 0; i < complete; i++) {
      Shares shares = sharesOf.get(sources[i]);
      if (shares != null) {
        probabilities[places[i]] = shares.probability(counts[i]);
      }
    }
    return probabilities;
  }

  /** Finds out how the edges of vertices share their probability. */
  private void learnShares(int[] vertices) {
    if (sharesOf.size() > MAX_SHARES) {
      sharesOf.clear();
    }
    int[] unknown =
        Arrays.stream(vertices)
            .distinct()
            .filter(vertex -> !sharesOf.containsKey(vertex))
            .toArray();
    Expansion out = new Expansion();
    graph.expand(unknown, unknown.length, EdgeFilter.of(Direction.OUT, edgeTable), out);
    double[] counts = counts(uses(unknown, out, 0, true));
    forEachVertex(
        out, 0, (from, to) -> sharesOf.put(unknown[out.origins()[from]], shares(counts, from, to)));
  }

  @Override
  public void forEach(Consumer<LearnedEdge> consumer) {
    int[] vertices = learnedVertices();
    for (int first = 0; first < vertices.length; first += VERTICES_AT_ONCE) {
      int[] some =
          Arrays.copyOfRange(vertices, first, Math.min(vertices.length, first + VERTICES_AT_ONCE));
      Expansion out = new Expansion();
      graph.expand(some, some.length, EdgeFilter.of(Direction.OUT, edgeTable), out);
      EdgeUse[] uses = uses(some, out, 0, true);
      double[] counts = counts(uses);
      forEachVertex(
          out,
          0,
          (from, to) -> {
            boolean forgotten = Arrays.stream(uses, from, to).allMatch(use -> use == EdgeUse.NONE);
            Shares shares = shares(counts, from, to);
            for (int edge = from; !forgotten && edge < to; edge++) {
              consumer.accept(
                  new LearnedEdge(
                      some[out.origins()[edge]],
                      out.neighbors()[edge],
                      shares.probability(counts[edge]),
                      shares.weight(counts[edge]),
                      uses[edge].times(),
                      uses[edge].lastMillis()));
            }
          });
    }
  }

  @Override
  public boolean hasVertices(byte[] source, byte[] destination) {
    return graph.visibleVertex(definition.sourceVertexTable(), source) >= 0
        && graph.visibleVertex(definition.destinationVertexTable(), destination) >= 0;
  }

  /** The visible vertices with an edge that was used. */
  private int[] learnedVertices() {
    Set<Integer> vertices = new LinkedHashSet<>();
    if (learned != null) {
      try (BatchCursor cursor =
          learned.scan(ScanRequest.of(LearnedTable.SOURCE), new ScanStatistics())) {
        for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
          BytesColumn keys = (BytesColumn) batch.column(0);
          for (int row = 0; row < batch.size(); row++) {
            int vertex =
                keys.length(row) == 0
                    ? -1
                    : graph.visibleVertex(definition.sourceVertexTable(), keys.get(row));
            if (vertex >= 0) {
              vertices.add(vertex);
            }
          }
        }
      }
    }
    return vertices.stream().mapToInt(Integer::intValue).toArray();
  }

  /**
   * How likely edges are compared with the others of their vertex in an expansion: 1 on average.
   *
   * @param vertices that were expanded along this edge table, in one direction
   * @param first where their edges begin, which are the last of the expansion
   * @param forward whether the edges leave the vertices
   */
  double[] likelihoods(int[] vertices, Expansion out, int first, boolean forward) {
    double[] likelihoods = counts(uses(vertices, out, first, forward));
    forEachVertex(
        out,
        first,
        (from, to) -> {
          Shares shares = shares(likelihoods, from - first, to - first);
          for (int edge = from - first; edge < to - first; edge++) {
            likelihoods[edge] = (to - from) * shares.probability(likelihoods[edge]);
          }
        });
    return likelihoods;
  }

  private static Shares shares(double[] counts, int from, int to) {
    return new Shares(Arrays.stream(counts, from, to).sum(), to - from);
  }

  @FunctionalInterface
  private interface EdgesOfVertex {
    void accept(int from, int to);
  }

  /** Visits the edges of an expansion by the vertex that they were found at. */
  private static void forEachVertex(Expansion out, int first, EdgesOfVertex visitor) {
    int from = first;
    for (int edge = first + 1; edge <= out.count(); edge++) {
      if (edge == out.count() || out.origins()[edge] != out.origins()[from]) {
        visitor.accept(from, edge);
        from = edge;
      }
    }
  }

  private EdgeUse[] uses(int[] vertices, Expansion out, int first, boolean forward) {
    int count = out.count() - first;
    int[] near = new int[count];
    for (int i = 0; i < count; i++) {
      near[i] = vertices[out.origins()[first + i]];
    }
    int[] far = Arrays.copyOfRange(out.neighbors(), first, first + count);
    return forward ? uses(near, far, count) : uses(far, near, count);
  }

  @Override
  public EdgeUse[] uses(int[] sources, int[] destinations, int count) {
    EdgeUse[] uses = new EdgeUse[count];
    Arrays.fill(uses, EdgeUse.NONE);
    TableReader table = learned;
    if (table == null || count == 0 || !knowsAnything()) {
      return uses;
    }
    long[] rowIds = new long[count];
    table.lookup(0, keys(sources, destinations, count), rowIds);
    int[] places = IntStream.range(0, count).filter(i -> rowIds[i] != TableReader.NO_ROW).toArray();
    long[] found = Arrays.stream(places).mapToLong(place -> rowIds[place]).toArray();
    Batch rows = table.fetch(found, found.length, LearnedRows.columns(), new ScanStatistics());
    for (int i = 0; i < found.length; i++) {
      EdgeUse use = LearnedRows.use(rows, i);
      uses[places[i]] = use.isForgotten(atMillis) ? EdgeUse.NONE : use;
    }
    return uses;
  }

  /** What the half-life that does best has left of each count. */
  private double[] counts(EdgeUse[] uses) {
    if (halfLife == UNKNOWN) {
      halfLife = halfLives().best();
    }
    return counts(uses, halfLife);
  }

  private double[] counts(EdgeUse[] uses, int which) {
    return Arrays.stream(uses).mapToDouble(use -> use.count(which, atMillis)).toArray();
  }

  @Override
  public HalfLives halfLives() {
    TableReader table = learned;
    long[] row = {TableReader.NO_ROW};
    if (table != null) {
      table.lookup(0, LearnedRows.keyOfHalfLives(), row);
    }
    return table == null || row[0] == TableReader.NO_ROW
        ? HalfLives.NONE
        : LearnedRows.halfLives(
            table.fetch(row, 1, LearnedRows.columns(), new ScanStatistics()), 0);
  }

  @Override
  public double[] told(int source, int destination) {
    int[] vertex = {source};
    Expansion out = new Expansion();
    graph.expand(vertex, 1, EdgeFilter.of(Direction.OUT, edgeTable), out);
    EdgeUse[] uses = uses(vertex, out, 0, true);
    int edge = 0;
    while (edge < out.count() && out.neighbors()[edge] != destination) {
      edge++;
    }
    double[] probabilities = new double[LearningRule.HALF_LIVES];
    Arrays.fill(probabilities, 1);
    for (int i = 0; edge < out.count() && i < probabilities.length; i++) {
      double[] counts = counts(uses, i);
      probabilities[i] = shares(counts, 0, counts.length).probability(counts[edge]);
    }
    return probabilities;
  }

  @Override
  public Batch keys(int[] sources, int[] destinations, int count) {
    ColumnBuilder from = new ColumnBuilder(DataType.VARBINARY, count);
    ColumnBuilder to = new ColumnBuilder(DataType.VARBINARY, count);
    for (int i = 0; i < count; i++) {
      byte[] source = graph.encodedKey(sources[i]);
      byte[] destination = graph.encodedKey(destinations[i]);
      from.appendBytes(source, 0, source.length);
      to.appendBytes(destination, 0, destination.length);
    }
    return Batch.of(count, from.build(), to.build());
  }
}

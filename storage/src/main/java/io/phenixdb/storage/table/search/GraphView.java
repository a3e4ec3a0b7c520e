package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.RowSource;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.pgm.Adjacency;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.EdgeRows;
import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.EdgeTail;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.VertexDirectory;
import io.phenixdb.storage.index.pgm.VertexKey;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.SearchCancellation;
import io.phenixdb.storage.table.search.UncommittedGraph.OwnEdge;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A graph as a transaction saw it when this view was created. Later writes need a new view.
 * Confined to the transaction's thread.
 *
 * <p>An edge is visible if its row and those of both its vertices are. The visibility of vertices
 * is cached, and later views reuse it while the vertices are unchanged.
 */
final class GraphView implements GraphReader, GraphTopology {
  private static final int PAGE_SHIFT = 12;
  private static final int PAGE_MASK = (1 << PAGE_SHIFT) - 1;
  private static final byte VISIBLE = 1;
  private static final byte INVISIBLE = 2;

  /** Vertices with at most this many edges all cost the same, which saves testing their rows. */
  private static final int FEW_EDGES = 64;

  private static final int COST_OF_FEW_EDGES = 8;

  private static final int GROUP_VERTICES = 256;
  private static final int ANY_NEIGHBOR = -1;

  private final GraphMaintainer graph;
  private final RowSource source;
  private final VertexDirectory directory;
  private final UncommittedGraph own;
  private final TableReader[] vertexReaders;
  private final TableReader[] edgeReaders;
  private byte[] @Nullable [] visibility;

  /** Versions of the vertex tables while {@link #visibility} is shared; null when it is not. */
  private long @Nullable [] sharedVersions;

  private int[] tailEdges = new int[16];

  GraphView(GraphMaintainer graph, RowSource source) {
    this.graph = graph;
    this.source = source;
    this.directory = graph.directory();
    this.own = new UncommittedGraph(graph, source);
    this.vertexReaders = new TableReader[graph.vertexSides().size()];
    for (int i = 0; i < vertexReaders.length; i++) {
      vertexReaders[i] = source.reader(graph.vertexSides().get(i).definition().tableId());
    }
    this.edgeReaders = new TableReader[graph.edgeSides().size()];
    for (int i = 0; i < edgeReaders.length; i++) {
      edgeReaders[i] = source.reader(graph.edgeSides().get(i).definition().tableId());
    }
    this.sharedVersions = versions(vertexReaders);
    this.visibility =
        graph.visibleVertices().pages(sharedVersions, (own.limit() >> PAGE_SHIFT) + 1);
  }

  @Override
  public int vertexLimit() {
    return own.limit();
  }

  @Override
  public Object vertexIdSpace() {
    return graph.vertexIdSpace();
  }

  @Override
  public void vertexIds(int vertexTable, Batch keys, int[] ids) {
    int[] columns = graph.vertexSides().get(vertexTable).key().positions();
    for (int row = 0; row < keys.size(); row++) {
      ids[row] = visibleVertex(vertexTable, keys, columns, row);
    }
  }

  @Override
  public int vertexTable(int vertex) {
    return vertex < own.committedLimit() ? directory.table(vertex) : own.localTable(vertex);
  }

  @Override
  public void vertexRows(int[] vertices, int count, long[] rowIds) {
    // Two loops, so that the cache misses of the first overlap.
    for (int i = 0; i < count; i++) {
      rowIds[i] = latestRow(vertices[i]);
    }
    for (int i = 0; i < count; i++) {
      rowIds[i] = vertexRow(vertices[i], rowIds[i]);
    }
  }

  private long latestRow(int vertex) {
    return vertex < own.committedLimit() ? directory.latestRow(vertex) : VertexDirectory.NO_ROW;
  }

  private long vertexRow(int vertex, long latest) {
    long ownRow = own.row(vertex);
    if (ownRow != TableReader.NO_ROW || vertex >= own.committedLimit()) {
      return ownRow;
    }
    TableReader table = vertexReaders[directory.table(vertex)];
    if (latest != VertexDirectory.NO_ROW && table.visible(latest)) {
      return latest;
    }
    for (long older : directory.olderRows(vertex)) {
      if (table.visible(older)) {
        return older;
      }
    }
    return TableReader.NO_ROW;
  }

  /** Shares no more what it finds out once its transaction has changed a vertex table. */
  private void keepToItself(int vertexTable) {
    long[] versions = sharedVersions;
    if (versions != null && vertexReaders[vertexTable].version() != versions[vertexTable]) {
      sharedVersions = null;
      visibility =
          Arrays.stream(visibility)
              .map(page -> page == null ? null : page.clone())
              .toArray(byte[][]::new);
    }
  }

  @Override
  public boolean isVisible(int vertex) {
    byte[] page = visibility[vertex >> PAGE_SHIFT];
    byte known = page == null ? 0 : page[vertex & PAGE_MASK];
    return (known == 0 ? look(vertex) : known) == VISIBLE;
  }

  /** Asks for the vertex's row and remembers the answer. */
  private byte look(int vertex) {
    byte found = vertexRow(vertex, latestRow(vertex)) == TableReader.NO_ROW ? INVISIBLE : VISIBLE;
    keepToItself(vertexTable(vertex));
    byte[] page = visibility[vertex >> PAGE_SHIFT];
    if (page == null) {
      page = new byte[PAGE_MASK + 1];
      visibility[vertex >> PAGE_SHIFT] = page;
    }
    page[vertex & PAGE_MASK] = found;
    return found;
  }

  @Override
  public Batch vertexKeys(int vertexTable, int[] vertices, int count) {
    KeyColumns key = graph.vertexSides().get(vertexTable).key();
    if (key.singleLong()) {
      long[] keys = new long[count];
      for (int i = 0; i < count; i++) {
        boolean committed = vertices[i] < own.committedLimit();
        keys[i] = committed ? directory.longKey(vertices[i]) : (Long) own.localKey(vertices[i]);
      }
      return Batch.of(count, new LongColumn(key.types().getFirst(), keys, null, count));
    }
    if (key.isCollated()) {
      long[] rowIds = new long[count];
      vertexRows(vertices, count, rowIds);
      int[] columns = graph.vertexSides().get(vertexTable).keyColumns();
      return vertexReaders[vertexTable].peek(rowIds, count, columns, new ScanStatistics());
    }
    List<ColumnBuilder> builders = key.builders();
    for (int i = 0; i < count; i++) {
      boolean committed = vertices[i] < own.committedLimit();
      KeyColumns.append(
          builders,
          committed
              ? directory.byteKey(vertices[i])
              : ((VertexKey) own.localKey(vertices[i])).bytes());
    }
    return KeyColumns.build(builders, count);
  }

  /**
   * Works on a group of vertices in several short loops. In a large graph nearly every read misses
   * the cache, and the processor overlaps the misses of a short loop.
   */
  @Override
  public void expand(int[] vertices, int count, EdgeFilter filter, Expansion out) {
    for (int from = 0; from < count; from += GROUP_VERTICES) {
      SearchCancellation.check();
      int to = Math.min(count, from + GROUP_VERTICES);
      int first = out.count();
      out.reserve(Math.toIntExact(mergedEdges(vertices, from, to, filter)));
      for (int position = from; position < to; position++) {
        if (isVisible(vertices[position])) {
          addEdges(vertices[position], position, ANY_NEIGHBOR, filter, out);
        }
      }
      retainVisible(filter, out, first);
    }
  }

  @Override
  public void expandTo(int vertex, int neighbor, EdgeFilter filter, Expansion out) {
    int first = out.count();
    if (neighbor >= 0 && isVisible(vertex)) {
      addEdges(vertex, 0, neighbor, filter, out);
    }
    retainVisible(filter, out, first);
  }

  /** The edges of some vertices, visible or not, without the recent and the uncommitted ones. */
  private long mergedEdges(int[] vertices, int from, int to, EdgeFilter filter) {
    long edges = 0;
    for (int edgeTable : filter.edgeTables()) {
      Adjacency.Snapshot snapshot = graph.edgeSides().get(edgeTable).adjacency().snapshot();
      if (filter.direction() != Direction.IN) {
        edges += snapshot.out().edgesAt(vertices, from, to);
      }
      if (filter.direction() != Direction.OUT) {
        edges += snapshot.in().edgesAt(vertices, from, to);
      }
    }
    return edges;
  }

  /** Appends the edges of a vertex to one neighbour or to {@link #ANY_NEIGHBOR}, visible or not. */
  private void addEdges(int vertex, int position, int wanted, EdgeFilter filter, Expansion out) {
    for (int edgeTable : filter.edgeTables()) {
      if (filter.direction() != Direction.IN) {
        addEdges(vertex, position, wanted, edgeTable, true, out);
      }
      int incoming = out.count();
      if (filter.direction() != Direction.OUT) {
        addEdges(vertex, position, wanted, edgeTable, false, out);
      }
      if (filter.direction() == Direction.ANY) { // A loop is among the outgoing edges.
        out.retain(incoming, edge -> out.neighbors()[edge] != vertex);
      }
    }
  }

  private void addEdges(
      int vertex, int position, int wanted, int edgeTable, boolean forward, Expansion out) {
    if (vertex < own.committedLimit()) {
      Adjacency.Snapshot snapshot = graph.edgeSides().get(edgeTable).adjacency().snapshot();
      EdgeRows base = forward ? snapshot.out() : snapshot.in();
      for (int edge = base.start(vertex), end = base.end(vertex); edge < end; edge++) {
        if (wanted == ANY_NEIGHBOR || wanted == base.neighbor(edge)) {
          out.add(position, base.neighbor(edge), edgeTable, base.rowId(edge));
        }
      }
      EdgeTail tail = snapshot.tail();
      for (int recent = findRecent(tail, vertex, forward); recent > 0; recent--) {
        int edge = tailEdges[recent - 1];
        int neighbor = forward ? tail.destination(edge) : tail.source(edge);
        if (wanted == ANY_NEIGHBOR || wanted == neighbor) {
          out.add(position, neighbor, edgeTable, tail.rowId(edge));
        }
      }
    }
    for (OwnEdge edge : own.edges(edgeTable, vertex, forward)) {
      if (wanted == ANY_NEIGHBOR || wanted == edge.neighbor()) {
        out.add(position, edge.neighbor(), edgeTable, edge.rowId());
      }
    }
  }

  /** Puts the recent edges of a vertex into {@link #tailEdges}, newest first, and counts them. */
  private int findRecent(EdgeTail tail, int vertex, boolean forward) {
    int recent = 0;
    for (int edge = tail.last(vertex, forward); edge >= 0; edge = tail.previous(edge, forward)) {
      if (recent == tailEdges.length) {
        tailEdges = Arrays.copyOf(tailEdges, recent * 2);
      }
      tailEdges[recent++] = edge;
    }
    return recent;
  }

  /** Removes the edges that are invisible or that a filter rejects, from a position on. */
  private void retainVisible(EdgeFilter filter, Expansion out, int from) {
    int[] tables = out.edgeTables();
    long[] rows = out.edgeRows();
    int[] neighbors = out.neighbors();
    // An uncommitted edge has a negative row id, and was added only if it is visible.
    out.retain(
        from,
        edge ->
            rows[edge] < 0
                || (neighbors[edge] < own.committedLimit()
                    && edgeReaders[tables[edge]].visible(rows[edge])));
    out.retain(from, edge -> isVisible(neighbors[edge]));
    filter
        .rows()
        .forEach((table, accepted) ->
            out.retain(from, edge -> tables[edge] != table || accepted.accepts(rows[edge])));
  }

  @Override
  public int edgesAt(int vertex, EdgeFilter filter) {
    return 1 + (int) mergedEdges(new int[] {vertex}, 0, 1, filter);
  }

  @Override
  public long expansionCost(int vertex, EdgeFilter filter, long most) {
    long edges = countEdges(vertex, filter, FEW_EDGES, false);
    if (edges > FEW_EDGES) {
      edges = countEdges(vertex, filter, Math.max(FEW_EDGES, most), true);
    }
    return edges > FEW_EDGES ? edges : COST_OF_FEW_EDGES;
  }

  /** Counts the edges of a vertex, all or the visible ones, up to one more than a limit. */
  private long countEdges(int vertex, EdgeFilter filter, long most, boolean visibleOnly) {
    long edges = 0;
    for (int table : filter.edgeTables()) {
      RowFilter counted = visibleOnly ? edgeReaders[table]::visible : RowFilter.ALL;
      if (filter.direction() != Direction.IN) {
        edges += countEdges(vertex, table, true, counted, most);
      }
      if (filter.direction() != Direction.OUT) {
        edges += countEdges(vertex, table, false, counted, most);
      }
    }
    return Math.min(edges, most + 1);
  }

  private long countEdges(int vertex, int table, boolean forward, RowFilter counted, long most) {
    long edges = own.edges(table, vertex, forward).size();
    if (vertex >= own.committedLimit()) {
      return edges;
    }
    Adjacency.Snapshot snapshot = graph.edgeSides().get(table).adjacency().snapshot();
    EdgeRows base = forward ? snapshot.out() : snapshot.in();
    int end = base.end(vertex);
    if (counted.equals(RowFilter.ALL)) {
      edges += end - base.start(vertex);
    } else {
      for (int edge = base.start(vertex); edge < end && edges <= most; edge++) {
        edges += counted.accepts(base.rowId(edge)) ? 1 : 0;
      }
    }
    EdgeTail tail = snapshot.tail();
    for (int edge = tail.last(vertex, forward);
        edge >= 0 && edges <= most;
        edge = tail.previous(edge, forward)) {
      edges += counted.accepts(tail.rowId(edge)) ? 1 : 0;
    }
    return edges;
  }

  @Override
  public GraphTopology topology() {
    return this;
  }

  @Override
  public DenseGraph dense(
      EdgeFilter filter, List<Integer> vertexTables, boolean withRows, SearchGuard guard) {
    long[] versions = versions();
    return versions == null || !filter.rows().isEmpty()
        ? copy(filter, vertexTables, withRows, guard)
        : graph
            .denseGraphs()
            .get(
                filter,
                vertexTables,
                withRows,
                versions,
                guard,
                () -> copy(filter, vertexTables, withRows, guard));
  }

  @Override
  public DenseGraph edges(int edgeTable, SearchGuard guard) {
    EdgeFilter filter = EdgeFilter.of(Direction.OUT, edgeTable);
    long[] versions = versions();
    return versions == null
        ? DenseGraph.of(this, filter, guard)
        : graph
            .denseGraphs()
            .get(
                filter,
                DenseGraphs.IN_ORDER_OF_IDS,
                false,
                versions,
                guard,
                () -> DenseGraph.of(this, filter, guard));
  }

  private DenseGraph copy(
      EdgeFilter filter, List<Integer> vertexTables, boolean withRows, SearchGuard guard) {
    return DenseGraph.of(this, filter, vertices(vertexTables), withRows, guard);
  }

  /** Versions of all tables, or null when the transaction sees its own uncommitted changes. */
  private long @Nullable [] versions() {
    return versions(
        Stream.of(vertexReaders, edgeReaders).flatMap(Arrays::stream).toArray(TableReader[]::new));
  }

  private static long @Nullable [] versions(TableReader[] readers) {
    long[] versions = new long[readers.length];
    for (int i = 0; i < versions.length; i++) {
      versions[i] = readers[i].version();
      if (versions[i] == TableReader.NO_VERSION) {
        return null;
      }
    }
    return versions;
  }

  @Override
  public int[] vertices(List<Integer> vertexTables) {
    return new VertexOrder(this, graph, own).of(vertexTables);
  }

  @Override
  public int compareVertices(int one, int other) {
    return new VertexOrder(this, graph, own).compare(one, other);
  }

  @Override
  public LearnedEdgeReader learnedEdges(int edgeTable, long atMillis) {
    return new LearnedEdgeReader(this, edgeTable, source, atMillis);
  }

  PropertyGraphDefinition definition() {
    return graph.definition();
  }

  /** The vertex with the key in some columns of a row, or -1 when there is none. */
  int visibleVertex(int vertexTable, Batch rows, int[] columns, int row) {
    int vertex = own.find(vertexTable, rows, columns, row);
    return vertex >= 0 && isVisible(vertex) ? vertex : -1;
  }

  /** The committed vertex whose key begins some bytes of a {@link CountKey}, or -1. */
  int visibleVertex(int vertexTable, byte[] encoded) {
    KeyColumns key = graph.vertexSides().get(vertexTable).key();
    if (!key.isPrefixOf(encoded)) {
      return -1;
    }
    List<ColumnBuilder> builders = key.builders();
    KeyColumns.append(builders, encoded);
    int vertex = graph.find(vertexTable, KeyColumns.build(builders, 1), key.positions(), 0);
    return vertex >= 0 && vertex < own.committedLimit() && isVisible(vertex) ? vertex : -1;
  }

  @Override
  public EdgeSource likelyEdges(GraphTopology subgraph, EdgeFilter filter, long atMillis) {
    return LearnedSpread.of(this, subgraph, filter, atMillis);
  }
}

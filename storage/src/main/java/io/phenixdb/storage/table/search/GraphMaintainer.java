package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.spi.GraphIndex;
import io.phenixdb.storage.engine.spi.RowComparison;
import io.phenixdb.storage.engine.spi.RowFeed;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import io.phenixdb.storage.index.pgm.Adjacency;
import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.pgm.VertexDirectory;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The adjacency of a property graph, following its vertex and edge tables. Edges may arrive before
 * their vertices; an edge that names no row is held and never shown. One committer, one background
 * thread, any number of readers.
 */
final class GraphMaintainer implements GraphIndex {

  /** A vertex table's part: where its key is. */
  record VertexSide(VertexTable definition, int[] keyColumns, KeyColumns key) {}

  /**
   * An edge table's part: where its ends' keys are, and its edges.
   *
   * @param rows of the table that are known and not purged, those without an end included
   */
  record EdgeSide(
      EdgeTable definition,
      int[] sourceColumns,
      int[] destinationColumns,
      Adjacency adjacency,
      LongAdder rows) {}

  /** Rows below which building is as quick as reading a file. */
  private static final int MIN_SAVED_ROWS = 4096;

  private final List<VertexSide> vertexSides = new ArrayList<>();
  private final List<EdgeSide> edgeSides = new ArrayList<>();
  private final Set<Long> tableIds;
  private final VertexDirectory directory;

  /** Whether an edge can name a vertex by other bytes than those of its key. */
  private final boolean convertsKeys;

  private final PropertyGraphDefinition definition;

  /** Identifies the directory without keeping it from the garbage collector. */
  private final Object vertexIdSpace = new Object();

  private final DenseGraphs denseGraphs = new DenseGraphs();
  private final VisibleVertices visibleVertices = new VisibleVertices();
  private final LongAdder changes = new LongAdder();

  /** By table: the id behind that of the last row that was taken up. */
  private final ConcurrentHashMap<Long, Long> nextRowIds = new ConcurrentHashMap<>();

  private final Object purgedLock = new Object();
  private Roaring64Bitmap purgedVertexRows = new Roaring64Bitmap();

  /**
   * An empty adjacency.
   *
   * @param memory where its arrays go
   * @param catalog holds every table of the graph
   * @throws DatabaseException 42804 when an edge's columns do not have the types of the key that
   *     they refer to
   */
  GraphMaintainer(PropertyGraphDefinition definition, Catalog catalog, GraphMemory memory) {
    this.definition = definition;
    for (VertexTable vertexTable : definition.vertexTables()) {
      List<DataType> types = types(catalog, vertexTable.tableId(), vertexTable.keyColumns());
      vertexSides.add(
          new VertexSide(vertexTable, ordinals(vertexTable.keyColumns()), new KeyColumns(types)));
    }
    for (EdgeTable edgeTable : definition.edgeTables()) {
      check(catalog, edgeTable, edgeTable.sourceColumns(), edgeTable.sourceVertexTable());
      check(catalog, edgeTable, edgeTable.destinationColumns(), edgeTable.destinationVertexTable());
      edgeSides.add(
          new EdgeSide(
              edgeTable,
              ordinals(edgeTable.sourceColumns()),
              ordinals(edgeTable.destinationColumns()),
              new Adjacency(memory),
              new LongAdder()));
    }
    this.tableIds = Set.copyOf(definition.tableIds());
    this.directory = new VertexDirectory(vertexSides.size(), memory);
    this.convertsKeys =
        vertexSides.stream().anyMatch(side -> side.key().isCollated())
            || IntStream.range(0, edgeSides.size())
                .anyMatch(i -> !definition.hasExactEnds(i, catalog));
  }

  boolean convertsKeys() {
    return convertsKeys;
  }

  private void check(Catalog catalog, EdgeTable edgeTable, List<Integer> columns, int vertexTable) {
    List<DataType> types = types(catalog, edgeTable.tableId(), columns);
    List<DataType> keyTypes = vertexSides.get(vertexTable).key().types();
    boolean fits = types.size() == keyTypes.size();
    for (int i = 0; fits && i < types.size(); i++) {
      fits =
          types.get(i).layout() == keyTypes.get(i).layout()
              && types.get(i).scale() == keyTypes.get(i).scale();
    }
    if (!fits) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "the columns of edge table "
              + edgeTable.alias()
              + " have types "
              + types
              + ", the key that they refer to has "
              + keyTypes);
    }
  }

  private static List<DataType> types(Catalog catalog, long tableId, List<Integer> columns) {
    TableDefinition table = catalog.table(tableId);
    if (table == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_TABLE, "the graph's table with id " + tableId + " does not exist");
    }
    return columns.stream().map(column -> table.columns().get(column).type()).toList();
  }

  private static int[] ordinals(List<Integer> columns) {
    return columns.stream().mapToInt(Integer::intValue).toArray();
  }

  /** What algorithms have copied of the graph. */
  DenseGraphs denseGraphs() {
    return denseGraphs;
  }

  /** What readers have found out about vertices. */
  VisibleVertices visibleVertices() {
    return visibleVertices;
  }

  Object vertexIdSpace() {
    return vertexIdSpace;
  }

  PropertyGraphDefinition definition() {
    return definition;
  }

  VertexDirectory directory() {
    return directory;
  }

  List<VertexSide> vertexSides() {
    return vertexSides;
  }

  List<EdgeSide> edgeSides() {
    return edgeSides;
  }

  @Override
  public Set<Long> tableIds() {
    return tableIds;
  }

  /** Reading a long tail of edges costs a cache miss for each, so it is merged at once. */
  @Override
  public void load(Runnable rows) {
    rows.run();
    maintain();
  }

  @Override
  public void rowsCommitted(long tableId, long[] rowIds, Batch rows) {
    denseGraphs.clear();
    for (int i = 0; i < vertexSides.size(); i++) {
      VertexSide side = vertexSides.get(i);
      if (side.definition().tableId() == tableId) {
        for (int row = 0; row < rows.size(); row++) {
          int vertex = intern(i, rows, side.keyColumns(), row);
          if (vertex >= 0) {
            directory.addRow(vertex, rowIds[row]);
          }
        }
      }
    }
    for (EdgeSide side : edgeSides) {
      if (side.definition().tableId() == tableId) {
        addEdges(side, rowIds, rows);
      }
    }
    if (rowIds.length > 0) {
      changes.add(rowIds.length);
      nextRowIds.merge(tableId, rowIds[rowIds.length - 1] + 1, Math::max);
    }
  }

  /** The id behind that of the last row of a table that is taken up. */
  long nextRowId(long tableId) {
    return nextRowIds.getOrDefault(tableId, 1L);
  }

  /** The rows of a table before an id are taken up, those that nobody sees left out. */
  void goOnFrom(long tableId, long rowId) {
    nextRowIds.put(tableId, rowId);
  }

  @Override
  public boolean reads(long tableId, int column) {
    return vertexSides.stream()
            .anyMatch(side ->
                side.definition().tableId() == tableId
                    && side.definition().keyColumns().contains(column))
        || edgeSides.stream()
            .anyMatch(side ->
                side.definition().tableId() == tableId
                    && (side.definition().sourceColumns().contains(column)
                        || side.definition().destinationColumns().contains(column)));
  }

  private void addEdges(EdgeSide side, long[] rowIds, Batch rows) {
    EdgeTable definition = side.definition();
    for (int row = 0; row < rows.size(); row++) {
      int source = intern(definition.sourceVertexTable(), rows, side.sourceColumns(), row);
      int destination =
          intern(definition.destinationVertexTable(), rows, side.destinationColumns(), row);
      side.adjacency()
          .append(
              source >= 0 ? source : directory.internNowhere(),
              destination >= 0 ? destination : directory.internNowhere(),
              rowIds[row]);
    }
    side.rows().add(rows.size());
  }

  private int intern(int vertexTable, Batch rows, int[] columns, int row) {
    if (KeyColumns.anyNull(rows, columns, row)) {
      return -1;
    }
    KeyColumns key = vertexSides.get(vertexTable).key();
    return key.singleLong()
        ? directory.intern(vertexTable, KeyColumns.longKey(rows, columns, row))
        : directory.intern(vertexTable, key.byteKey(rows, columns, row));
  }

  /** The id at an end of an edge: that of the key in a row, or the one that stands for none. */
  int findEnd(int vertexTable, Batch rows, int[] columns, int row) {
    return KeyColumns.anyNull(rows, columns, row)
        ? directory.nowhere()
        : find(vertexTable, rows, columns, row);
  }

  @Override
  public void forEachRow(EdgeEnd end, Batch keys, int row, LongConsumer rowIds) {
    int[] columns = vertexSides.get(end.vertexTable()).key().positions();
    int vertex = find(end.vertexTable(), keys, columns, row);
    if (vertex >= 0) {
      edgeSides.get(end.edgeTable()).adjacency().forEachRow(vertex, end.isSource(), rowIds);
    }
  }

  /** The id of the key in a row, or -1. */
  int find(int vertexTable, Batch rows, int[] columns, int row) {
    if (KeyColumns.anyNull(rows, columns, row)) {
      return -1;
    }
    KeyColumns key = vertexSides.get(vertexTable).key();
    return key.singleLong()
        ? directory.find(vertexTable, KeyColumns.longKey(rows, columns, row))
        : directory.find(vertexTable, key.byteKey(rows, columns, row));
  }

  @Override
  public void rowsPurged(long tableId, long[] rowIds, int count) {
    changes.add(count);
    if (vertexSides.stream().anyMatch(side -> side.definition().tableId() == tableId)) {
      synchronized (purgedLock) {
        for (int i = 0; i < count; i++) {
          purgedVertexRows.addLong(rowIds[i]);
        }
      }
    }
    for (EdgeSide side : edgeSides) {
      if (side.definition().tableId() == tableId) {
        side.adjacency().purge(rowIds, count);
        side.rows().add(-count);
      }
    }
  }

  @Override
  public void maintain() {
    Roaring64Bitmap purged;
    synchronized (purgedLock) {
      purged = purgedVertexRows;
      purgedVertexRows = new Roaring64Bitmap();
    }
    if (!purged.isEmpty()) {
      directory.forgetRows(purged::contains);
    }
    for (EdgeSide side : edgeSides) {
      side.adjacency().maintain(directory::count);
    }
  }

  @Override
  public long unsavedChanges() {
    return savedEntries() < MIN_SAVED_ROWS ? 0 : changes.sum();
  }

  @Override
  public long savedEntries() {
    return directory.count() + edgeRows();
  }

  private long edgeRows() {
    return edgeSides.stream().mapToLong(side -> side.rows().sum()).sum();
  }

  @Override
  public void save(StructureWriter out) throws IOException {
    new SavedGraph(this).write(out);
  }

  @Override
  public void restore(StructureReader saved, RowFeed rows) {
    new SavedGraph(this).read(saved, rows);
  }

  @Override
  public RowComparison comparison() {
    return new GraphComparison(this);
  }

  @Override
  public long memoryBytes() {
    long bytes = directory.heapBytes() + denseGraphs.memoryBytes() + visibleVertices.memoryBytes();
    for (EdgeSide side : edgeSides) {
      bytes += side.adjacency().heapBytes();
    }
    return bytes;
  }

  @Override
  public DerivedIndexInfo info() {
    return new DerivedIndexInfo(edgeRows(), memoryBytes(), "ready", null, null, 0);
  }

  @Override
  public void close() {
    // Memory alone, which the garbage collector takes.
  }
}

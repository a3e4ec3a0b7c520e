package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.RowSource;
import io.phenixdb.storage.engine.read.UncommittedRows;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.DerivedIndexFactory;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.search.DerivedIndexes;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The adjacency that a statement builds from its copy of a graph's elements. It is built by the
 * first search, and shared by all that read the same working tables. Thread-safe.
 */
final class CopiedGraph implements RowSource {
  /** More than the adjacency needs for a row while it is built, unless keys are long. */
  private static final int BYTES_PER_ROW = 48;

  private final DerivedIndexFactory factory = new DerivedIndexes();
  private final PropertyGraphDefinition graph;
  private final Map<Long, CopiedTable> tables;
  private final DerivedIndex adjacency;

  private CopiedGraph(
      PropertyGraphDefinition graph, Map<Long, CopiedTable> tables, Catalog catalog) {
    this.graph = graph;
    this.tables = tables;
    Catalog withCopies = catalog;
    for (CopiedTable table : tables.values()) {
      withCopies = withCopies.withDraft(table.table());
    }
    this.adjacency = factory.create(graph, withCopies);
  }

  /** A reader for one thread; 23505 if two rows of a vertex table have the same key. */
  static GraphReader read(
      PropertyGraphDefinition graph, List<TableDefinition> copies, ExecutionContext context) {
    return CopiedTable.rowsOf(copies.getFirst().id(), context)
        .derived(CopiedGraph.class, buffer -> build(graph, copies, buffer, context))
        .reader();
  }

  private static CopiedGraph build(
      PropertyGraphDefinition graph,
      List<TableDefinition> copies,
      Buffer buffer,
      ExecutionContext context) {
    Map<Long, CopiedTable> tables = new LinkedHashMap<>();
    copies.forEach(table -> tables.put(table.id(), CopiedTable.load(table, context)));
    CopiedGraph copy = new CopiedGraph(graph, tables, context.transaction().catalog());
    for (CopiedTable table : tables.values()) {
      buffer.add(table.estimatedRows() * BYTES_PER_ROW);
      int[] all = IntStream.range(0, table.table().columns().size()).toArray();
      table.forEachBatch(
          all,
          (rowIds, rows) -> {
            context.checkCancelled();
            copy.adjacency.rowsCommitted(table.table().id(), rowIds, rows);
          });
    }
    copy.adjacency.maintain();
    buffer.resize(copy.adjacency.memoryBytes());
    IntStream.range(0, graph.vertexTables().size())
        .forEach(table -> copy.requireUniqueKeys(table, context.zone()));
    return copy;
  }

  private GraphReader reader() {
    return factory.reader(graph, adjacency, this);
  }

  private void requireUniqueKeys(int position, ZoneId zone) {
    VertexTable vertices = graph.vertexTables().get(position);
    GraphReader reader = reader();
    BitSet seen = new BitSet();
    reader(vertices.tableId())
        .forEachBatch(
            vertices.keyColumns().stream().mapToInt(Integer::intValue).toArray(),
            (_, keys) -> {
              int[] ids = new int[keys.size()];
              reader.vertexIds(position, keys, ids);
              for (int row = 0; row < ids.length; row++) {
                if (ids[row] >= 0 && seen.get(ids[row])) {
                  throw duplicate(vertices, keys, row, zone);
                }
                if (ids[row] >= 0) {
                  seen.set(ids[row]);
                }
              }
            });
  }

  private static DatabaseException duplicate(
      VertexTable vertices, Batch keys, int row, ZoneId zone) {
    String key =
        IntStream.range(0, keys.width())
            .mapToObj(i -> Objects.requireNonNull(ValueText.standard(keys.column(i), row, zone)))
            .collect(Collectors.joining(", "));
    return new DatabaseException(
        SqlState.UNIQUE_VIOLATION,
        "vertex table \"%s\" has several rows with the key (%s); a search needs a KEY that is unique"
            .formatted(vertices.alias(), key));
  }

  @Override
  public CopiedTable reader(long tableId) {
    return Objects.requireNonNull(tables.get(tableId));
  }

  /** The copy includes the transaction's own changes. */
  @Override
  public UncommittedRows ownRows(long tableId) {
    return UncommittedRows.NONE;
  }
}

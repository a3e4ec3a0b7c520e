package io.phenixdb.storage.database.learning;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.AccessEvent;
import io.phenixdb.storage.engine.AccessEvent.TableAccess;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The vertices of the rows that some events name. The rows are read in batches, because they may be
 * on other nodes. Confined to one thread.
 */
final class ReadVertices {
  private final PropertyGraphDefinition graph;
  private final GraphReader reader;
  private final List<AccessEvent> events;
  private final Map<Row, Integer> vertices = new HashMap<>();

  private record Row(int vertexTable, long rowId) {}

  ReadVertices(PropertyGraphDefinition graph, GraphReader reader, List<AccessEvent> events) {
    this.graph = graph;
    this.reader = reader;
    this.events = events;
  }

  /** Finds the vertices of one vertex table, among the rows that are kept since a timestamp. */
  void find(int vertexTable, TableReader table, long since) {
    VertexTable definition = graph.vertexTables().get(vertexTable);
    int[] columns = definition.keyColumns().stream().mapToInt(Integer::intValue).toArray();
    long[] read =
        events.stream()
            .flatMap(event -> event.tables().stream())
            .flatMapToLong(access -> rowIds(access, vertexTable))
            .distinct()
            .toArray();
    for (int from = 0; from < read.length; from += Batch.TARGET_ROWS) {
      int to = Math.min(read.length, from + Batch.TARGET_ROWS);
      long[] rows = table.keptSince(Arrays.copyOfRange(read, from, to), since);
      int[] ids = new int[rows.length];
      reader.vertexIds(
          vertexTable, table.fetch(rows, rows.length, columns, new ScanStatistics()), ids);
      for (int i = 0; i < rows.length; i++) {
        if (ids[i] >= 0) {
          vertices.put(new Row(vertexTable, rows[i]), ids[i]);
        }
      }
    }
  }

  /** The vertices of one of the events, in the order in which they were read. */
  int[] of(AccessEvent event) {
    return event.tables().stream().flatMapToInt(this::of).toArray();
  }

  private IntStream of(TableAccess access) {
    return IntStream.range(0, graph.vertexTables().size())
        .boxed()
        .flatMap(table -> rowIds(access, table).mapToObj(id -> vertices.get(new Row(table, id))))
        .filter(Objects::nonNull)
        .mapToInt(Integer::intValue);
  }

  /** The rows of a vertex table that were read; none if there were more than an event names. */
  private LongStream rowIds(TableAccess access, int vertexTable) {
    boolean inBulk = Arrays.stream(access.rowsByTier()).sum() > access.rowIds().length;
    return inBulk || graph.vertexTables().get(vertexTable).tableId() != access.tableId()
        ? LongStream.empty()
        : Arrays.stream(access.rowIds());
  }
}

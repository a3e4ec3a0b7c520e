package io.phenixdb.storage.table.search;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the keys under which a {@link LearnedTable} counts edges from the rows of their edge
 * table. Parallel edges share a key, except that those of different tenants have a hash of the
 * tenant behind the destination. Immutable.
 */
public final class EdgeKeys {
  private final KeyColumns sourceKey;
  private final KeyColumns destinationKey;
  private final int[] sources;
  private final int[] destinations;
  private final int[] columns;
  private final boolean unique;
  private final int tenant;

  /** The keys of one edge table of a graph. */
  public EdgeKeys(PropertyGraphDefinition graph, int edgeTable, Catalog catalog) {
    EdgeTable edges = graph.edgeTables().get(edgeTable);
    TableDefinition table = requireNonNull(catalog.table(edges.tableId()));
    List<Integer> read = new ArrayList<>(edges.sourceColumns());
    read.addAll(edges.destinationColumns());
    this.sourceKey = keyOf(new EdgeEnd(graph, edgeTable, true).vertices(), catalog);
    this.destinationKey = keyOf(new EdgeEnd(graph, edgeTable, false).vertices(), catalog);
    this.sources = IntStream.range(0, edges.sourceColumns().size()).toArray();
    this.destinations = IntStream.range(sources.length, read.size()).toArray();
    this.unique = table.keys().stream().anyMatch(key -> read.containsAll(key.columns()));
    int ordinal = tenantOrdinal(table.id(), catalog);
    if (ordinal >= 0 && !read.contains(ordinal)) {
      read.add(ordinal);
    }
    this.tenant = read.indexOf(ordinal);
    this.columns = read.stream().mapToInt(Integer::intValue).toArray();
  }

  private static KeyColumns keyOf(VertexTable vertices, Catalog catalog) {
    List<ColumnDefinition> all = requireNonNull(catalog.table(vertices.tableId())).columns();
    return new KeyColumns(vertices.keyColumns().stream().map(i -> all.get(i).type()).toList());
  }

  /** The ordinal of the tenant column of a table, or -1. */
  public static int tenantOrdinal(long tableId, Catalog catalog) {
    return catalog.tenantColumn(tableId) instanceof ColumnDefinition column
        ? requireNonNull(catalog.table(tableId)).ordinalOf(column.id())
        : -1;
  }

  /** Whether no two edges can have the same ends. */
  public boolean areUnique() {
    return unique;
  }

  /** Whether the edges of different tenants need different keys. */
  public boolean includeTenant() {
    return !unique && tenant >= sources.length + destinations.length;
  }

  /** Reads the ends of edges: the source's columns, the destination's, and maybe the tenant. */
  public Batch ends(TableReader edges, long[] rows) {
    return edges.peek(rows, rows.length, columns, new ScanStatistics());
  }

  /** The {@link #ends} of whole rows of the edge table. */
  public Batch ends(Batch rows) {
    return Batch.of(rows.size(), Arrays.stream(columns).mapToObj(rows::column).toList());
  }

  /** Where {@link #ends} has the columns of one end. Not to be written. */
  public int[] positions(boolean ofSource) {
    return ofSource ? sources : destinations;
  }

  /** Where {@link #ends} has the tenant, or -1. */
  int tenantPosition() {
    return tenant;
  }

  /** The key of each edge; null for an edge with a NULL in an end. */
  public List<@Nullable CountKey> of(Batch ends) {
    List<@Nullable CountKey> keys = withoutTenant(ends);
    long[] tenants = includeTenant() ? hashes(ends.column(tenant)) : new long[0];
    for (int row = 0; row < tenants.length; row++) {
      if (keys.get(row) instanceof CountKey key) {
        byte[] destination =
            ByteBuffer.allocate(key.destination().length + Long.BYTES)
                .put(key.destination())
                .putLong(tenants[row])
                .array();
        keys.set(row, new CountKey(key.source(), destination));
      }
    }
    return keys;
  }

  /** The keys that the edges had before their table got a tenant column. */
  public List<@Nullable CountKey> withoutTenant(Batch ends) {
    List<@Nullable CountKey> keys = new ArrayList<>(ends.size());
    for (int row = 0; row < ends.size(); row++) {
      keys.add(
          KeyColumns.anyNull(ends, sources, row) || KeyColumns.anyNull(ends, destinations, row)
              ? null
              : new CountKey(
                  sourceKey.spelledKey(ends, sources, row),
                  destinationKey.spelledKey(ends, destinations, row)));
    }
    return keys;
  }

  /** A hash of each tenant, so that what is learned does not hold its name. */
  public static long[] hashes(ColumnVector tenants) {
    long[] hashes = new long[tenants.size()];
    byte[] previous = null;
    for (int row = 0; row < hashes.length; row++) {
      byte[] value =
          tenants.isNull(row)
              ? new byte[0]
              : tenants instanceof BytesColumn bytes
                  ? bytes.get(row)
                  : Long.toString(((LongColumn) tenants).get(row)).getBytes(StandardCharsets.UTF_8);
      hashes[row] = Arrays.equals(value, previous) ? hashes[row - 1] : hash(value);
      previous = value;
    }
    return hashes;
  }

  private static long hash(byte[] value) {
    try {
      return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(value)).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}

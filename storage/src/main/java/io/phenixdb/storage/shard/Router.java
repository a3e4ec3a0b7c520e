package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNullElse;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the shards of one table's rows under one catalog. Immutable. */
final class Router {
  /** The shard of a key that does not determine one. */
  static final int ANY = -1;

  private static final Hasher64 HASH = Hashing.xxh3_64();
  private static final int[] HOME = {0};

  private final TableDefinition table;
  private final ShardLayout layout;
  private final @Nullable Distribution distribution;
  private final @Nullable CellIndex cells;
  private final boolean pinned;
  private final int[] shards;
  private final List<Integer> key;
  private final List<DataType> types;

  Router(TableDefinition table, CatalogVersion catalog, CellIndexes cellIndexes) {
    TableDefinition owner = requireNonNullElse(catalog.ownerOfHistory(table.id()), table);
    this.table = table;
    this.layout = catalog.sharding().layout();
    this.distribution = catalog.sharding().of(owner.id());
    this.cells = distribution == null ? null : cellIndexes.of(distribution, layout.groups());
    // History and stale spans are written where their cause is, and stay until that is drained.
    this.pinned = owner.id() == table.id() ? catalog.isStaleTable(table.id()) : isPartitioned();
    if (pinned || (isPartitioned() && isMoving())) {
      this.shards = IntStream.rangeClosed(0, layout.usedGroups()).toArray();
    } else {
      this.shards = isPartitioned() ? layout.groups().owners() : HOME;
    }
    this.key =
        distribution == null
            ? List.of()
            : distribution.columnIds().stream().map(table::ordinalOf).toList();
    this.types =
        key.contains(-1)
            ? List.of()
            : key.stream().map(ordinal -> table.columns().get(ordinal).type()).toList();
  }

  /** A router for an equal definition of another's table. */
  Router(TableDefinition table, Router other) {
    this.table = table;
    this.layout = other.layout;
    this.distribution = other.distribution;
    this.cells = other.cells;
    this.pinned = other.pinned;
    this.shards = other.shards;
    this.key = other.key;
    this.types = other.types;
  }

  TableDefinition table() {
    return table;
  }

  /** The shards that a read of all rows visits, in ascending order; not to be changed. */
  int[] shards() {
    return shards;
  }

  /** Whether shard 0 has all rows. */
  boolean isAtHome() {
    return shards[shards.length - 1] == 0;
  }

  /** Whether new rows are placed by their distribution key. */
  boolean isPartitioned() {
    return distribution != null && distribution.isPartitioned();
  }

  boolean isReplicated() {
    return distribution != null && !distribution.isPartitioned();
  }

  boolean isMoving() {
    return distribution != null && distribution.moving() != null;
  }

  /** The highest number of a shard that can have rows of its own. */
  int lastShard() {
    return layout.usedGroups();
  }

  /** The shards besides shard 0. */
  IntStream others() {
    return IntStream.rangeClosed(1, layout.groupCount());
  }

  /** The ordinals of the distribution key. */
  List<Integer> key() {
    return key;
  }

  /** The cells, if every row is in the shard of its cell; else null. */
  @Nullable CellIndex settledCells() {
    return isMoving() ? null : cells;
  }

  /** Whether a new version that differs in some columns may belong on another shard. */
  boolean mayMove(BitSet changed) {
    return isPartitioned() && !pinned && (isMoving() || key.stream().anyMatch(changed::get));
  }

  /** The shard on which each of some whole rows belongs. */
  int[] place(Batch rows) {
    return place(key.stream().map(rows::column).toArray(ColumnVector[]::new), rows.size());
  }

  /** The shard on which each row belongs, given the columns of the distribution key. */
  int[] place(ColumnVector[] values, int count) {
    int[] placed = new int[count];
    KeyEncoder encoder = new KeyEncoder();
    for (int row = 0; row < count; row++) {
      placed[row] =
          cells != null && values[0] instanceof VectorColumn vectors && cells.fits(vectors, row)
              ? cells.shardOf(vectors, row)
              : hashed(encoder, values, row);
    }
    return placed;
  }

  private int hashed(KeyEncoder encoder, ColumnVector[] values, int row) {
    boolean unused = encoder.encode(types, values, row);
    return shardOfEncoded(encoder.before());
  }

  private int shardOfEncoded(byte[] encodedKey) {
    return layout.groups().ownerAt(position(encodedKey));
  }

  /** The position of a distribution key on the hash ring. */
  static long position(byte[] encodedKey) {
    return HASH.hashBytesToLong(encodedKey) >>> Integer.SIZE;
  }

  /** Whether the values of some columns determine the shard of a row. */
  boolean isDeterminedBy(List<Integer> ordinals) {
    return distribution != null
        && distribution.kind() == Distribution.Kind.HASH
        && !pinned
        && !isMoving()
        && ordinals.containsAll(key);
  }

  /** The shard of the rows that have some values in some columns, or {@link #ANY}. */
  int shardOf(List<Integer> ordinals, ColumnVector[] values, int row) {
    if (!isDeterminedBy(ordinals.subList(0, Math.min(ordinals.size(), values.length)))) {
      return ANY;
    }
    ColumnVector[] ordered = new ColumnVector[key.size()];
    Arrays.setAll(ordered, i -> values[ordinals.indexOf(key.get(i))]);
    return hashed(new KeyEncoder(), ordered, row);
  }

  /** The shards of the rows that have some values in some columns. */
  int[] shardsOf(List<Integer> ordinals, ColumnVector[] values, int row) {
    int shard = shardOf(ordinals, values, row);
    return shard == ANY ? shards : new int[] {shard};
  }

  /** The shards of the rows within the bounds of a scan. */
  int[] shardsOf(List<ColumnRange> ranges) {
    List<Integer> ordinals = new ArrayList<>();
    List<ColumnVector> values = new ArrayList<>();
    for (ColumnRange range : ranges) {
      if (key.contains(range.column()) && onlyValue(range) instanceof ColumnVector value) {
        ordinals.add(range.column());
        values.add(value);
      }
    }
    return shardsOf(ordinals, values.toArray(ColumnVector[]::new), 0);
  }

  private @Nullable ColumnVector onlyValue(ColumnRange range) {
    DataType type = table.columns().get(range.column()).type();
    if (!Distribution.routesScans(type) || !Objects.deepEquals(range.lower(), range.upper())) {
      return null;
    }
    ColumnBuilder value = new ColumnBuilder(type, 1);
    switch (range.lower()) {
      case Long number -> value.appendLong(number);
      case byte[] text -> value.appendBytes(text, 0, text.length);
      case null, default -> {
        return null;
      }
    }
    return value.build();
  }

  /** The shards of the rows within some ranges of an index. */
  int[] shardsOf(LookupIndex index, List<KeyRange> ranges) {
    List<Integer> columns = index.columns();
    if (!isDeterminedBy(columns) || !columns.subList(0, key.size()).equals(key)) {
      return shards;
    }
    BitSet found = new BitSet();
    for (KeyRange range : ranges) {
      byte[] prefix = range.commonPrefix(types);
      if (prefix == null) {
        return shards;
      }
      found.set(shardOfEncoded(prefix));
    }
    return found.stream().toArray();
  }
}

package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.json.PathColumn;
import io.phenixdb.storage.column.json.PathRange;
import io.phenixdb.storage.column.json.ShreddedDocuments;
import io.phenixdb.storage.engine.read.PathRequest;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The columns of a read, with the paths that it reads in place of documents. Immutable. */
public record PathSelection(ColumnSelection columns, List<PathRequest> requests) {

  /** Whether the ranges of paths exclude all rows of a block. */
  boolean excludes(RowBlock block) {
    for (PathRequest request : requests) {
      for (PathRange range : request.ranges()) {
        if (BlockPath.find(block, columnId(request), range.path()) instanceof BlockPath path
            && !path.mayMatch(range)) {
          return true;
        }
      }
    }
    return false;
  }

  /** The ids of the columns that {@link #read} reads in a block. Not to be changed. */
  int[] ids(RowBlock block) {
    if (requests.isEmpty()) {
      return columns.ids();
    }
    IntStream.Builder ids = IntStream.builder();
    BitSet reduced = new BitSet();
    for (PathRequest request : requests) {
      List<BlockPath> paths = paths(request, block);
      paths.forEach(path -> path.ids().forEach(ids));
      reduced.set(request.position(), replace(paths, request));
    }
    for (int position = 0; position < columns.ids().length; position++) {
      if (!reduced.get(position)) {
        ids.add(columns.ids()[position]);
      }
    }
    return ids.build().toArray();
  }

  /** As {@link ColumnSelection#read}. */
  Batch read(RowBlock block, int rows, IntFunction<LongColumn> rowIds) {
    @Nullable ColumnVector[] known = new ColumnVector[columns.ids().length];
    for (PathRequest request : requests) {
      List<BlockPath> paths = paths(request, block);
      if (!paths.isEmpty()) {
        known[request.position()] = documents(request, paths, block, rows);
      }
    }
    return columns.read(block, rows, rowIds, known);
  }

  /** As {@link LocatedRows#read}. */
  public Batch read(LocatedRows rows) {
    int[] ids = columns.ids().clone();
    @Nullable ColumnVector[] known = new ColumnVector[ids.length];
    for (PathRequest request : requests) {
      if (!request.whole() && gather(request, rows) instanceof ShreddedDocuments documents) {
        known[request.position()] = documents.asColumn();
        ids[request.position()] = ScanRequest.ROW_ID; // It costs nothing, and is replaced below.
      }
    }
    Batch others = rows.read(new ColumnSelection(ids, columns.types(), columns.initial()));
    ColumnVector[] all = others.columns();
    Arrays.setAll(all, i -> Objects.requireNonNullElse(known[i], all[i]));
    return Batch.of(others.size(), all);
  }

  /** The paths of some rows, or null. Rows whose blocks lack them are shredded now. */
  private @Nullable ShreddedDocuments gather(PathRequest request, LocatedRows rows) {
    ScatteredRows scattered =
        new ScatteredRows(rows.blocks(), rows.offsets(), rows.blocks().length);
    RowBlock[] blocks = scattered.blocks();
    ShreddedDocuments[] sources = new ShreddedDocuments[blocks.length];
    BitSet lacking = new BitSet();
    for (int i = 0; i < blocks.length; i++) {
      List<BlockPath> paths = paths(request, blocks[i]);
      if (replace(paths, request)) {
        sources[i] = shredded(request, paths, blocks[i].rows());
      } else {
        lacking.set(i);
      }
    }
    if (2 * lacking.cardinality() >= blocks.length) {
      return null;
    }
    for (int i : lacking.stream().toArray()) {
      int[] wanted = scattered.positionsIn(i);
      sources[i] =
          ShreddedDocuments.of(
              (BytesColumn) columns.values(request.position(), blocks[i], wanted, wanted.length));
    }
    int[] groups = scattered.groups();
    int[] positions = new int[groups.length];
    Arrays.setAll(
        positions, row -> lacking.get(groups[row]) ? scattered.rank(row) : rows.offsets()[row]);
    return ShreddedDocuments.gather(sources, request.paths(), groups, positions);
  }

  private BytesColumn documents(
      PathRequest request, List<BlockPath> paths, RowBlock block, int rows) {
    ShreddedDocuments parts = shredded(request, paths, rows);
    return replace(paths, request)
        ? parts.asColumn()
        : ((BytesColumn) columns.column(request.position(), block, rows)).withParts(parts);
  }

  private ShreddedDocuments shredded(PathRequest request, List<BlockPath> paths, int rows) {
    Map<List<String>, PathColumn> values = new HashMap<>();
    paths.forEach(path -> values.put(path.path().names(), path.read(rows)));
    SegmentPlace.SegmentBlock block = paths.getFirst().block();
    long[] nulls =
        Objects.requireNonNull(block.zone(columnId(request))).nullCount() == 0
            ? null
            : values.values().iterator().next().nullDocuments();
    return new ShreddedDocuments(values, nulls, rows);
  }

  /** Whether the paths that a block has make its documents unnecessary. */
  private static boolean replace(List<BlockPath> paths, PathRequest request) {
    return !request.whole() && !paths.isEmpty() && paths.size() == request.paths().size();
  }

  private List<BlockPath> paths(PathRequest request, RowBlock block) {
    List<BlockPath> paths = new ArrayList<>();
    for (List<String> names : request.paths()) {
      if (BlockPath.find(block, columnId(request), names) instanceof BlockPath path) {
        paths.add(path);
      }
    }
    return paths;
  }

  private int columnId(PathRequest request) {
    return columns.ids()[request.position()];
  }
}

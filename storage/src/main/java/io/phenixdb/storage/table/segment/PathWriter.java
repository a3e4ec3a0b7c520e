package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.codec.BlockCodec;
import io.phenixdb.storage.column.json.Shredder;
import io.phenixdb.storage.column.json.Shredder.Shredded;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.table.segment.SegmentFooter.Block;
import io.phenixdb.storage.table.segment.SegmentFooter.BlockPart;
import io.phenixdb.storage.table.segment.SegmentFooter.SegmentColumn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds the frequent paths of JSONB columns to a segment that is being written. Each block chooses
 * its own paths, and has NULLs in the columns of the others. Confined to one thread.
 */
final class PathWriter {
  /** The most paths of a segment. A path counts twice if it has numbers only in some blocks. */
  private static final int MAX_PATHS = 2 * Shredder.MAX_PATHS;

  /** Long texts that do not repeat are not worth a copy. */
  private static final int MAX_BYTES_PER_ROW = 48;

  private final List<SegmentColumn> columns;
  private final PartWriter writer;
  private final Map<Key, StoredPath> paths = new LinkedHashMap<>();

  /** Appends a column of a block to the file. */
  interface PartWriter {
    BlockPart write(ColumnVector column) throws IOException;
  }

  private record Key(int columnId, List<String> names, DataType type) {}

  /** A writer that appends the columns of new paths to those of a segment. */
  PathWriter(List<SegmentColumn> columns, PartWriter writer) {
    this.columns = columns;
    this.writer = writer;
  }

  /** Writes the paths of a block's values, and adds a part for each column of a path so far. */
  void add(ColumnVector[] values, int rows, List<BlockPart> parts) throws IOException {
    Map<Integer, Shredded> byNumber = new HashMap<>();
    for (int i = 0; i < values.length; i++) {
      SegmentColumn column = columns.get(SegmentFooter.FIRST_POSITION + i);
      if (column.type().equals(DataType.JSONB)) {
        for (Shredded shredded : Shredder.shred((BytesColumn) values[i])) {
          if (isSmall(shredded.values()) && path(column, shredded) instanceof StoredPath path) {
            byNumber.put(path.number(), shredded);
          }
        }
      }
    }
    for (int number = 0; number < paths.size(); number++) {
      if (byNumber.get(number) instanceof Shredded shredded) {
        parts.add(writer.write(shredded.values()));
        parts.add(writer.write(shredded.forms()));
      } else {
        addNulls(rows, parts, parts.size() + 2);
      }
    }
  }

  private static boolean isSmall(ColumnVector values) {
    long limit = (long) MAX_BYTES_PER_ROW * values.size();
    return !(values instanceof BytesColumn texts)
        || texts.byteCount() <= limit
        || BlockCodec.encode(texts, false).length <= limit;
  }

  /** The path of some values; null if it is new and the segment has too many. */
  private @Nullable StoredPath path(SegmentColumn documents, Shredded shredded) {
    Key key = new Key(documents.id(), shredded.path(), shredded.values().type());
    if (!paths.containsKey(key) && paths.size() < MAX_PATHS) {
      StoredPath path = new StoredPath(key.columnId, key.names, paths.size());
      paths.put(key, path);
      columns.add(new SegmentColumn(path.valuesId(), key.type));
      columns.add(new SegmentColumn(path.formsId(), DataType.BIGINT));
    }
    return paths.get(key);
  }

  /** Such parts are shorter than a page, so they do not disturb the order of page checksums. */
  private void addNulls(int rows, List<BlockPart> parts, int width) throws IOException {
    while (parts.size() < width) {
      parts.add(writer.write(NullColumns.of(columns.get(parts.size()).type(), rows)));
    }
  }

  /** Gives each block the columns that later ones have added, and returns all paths. */
  List<StoredPath> finish(List<Block> blocks) throws IOException {
    for (int i = 0; i < blocks.size() && !paths.isEmpty(); i++) {
      Block block = blocks.get(i);
      List<BlockPart> parts = new ArrayList<>(block.parts());
      addNulls(block.rows(), parts, columns.size());
      blocks.set(
          i,
          new Block(
              block.rows(),
              block.firstRowId(),
              block.lastRowId(),
              block.minBegin(),
              block.maxBegin(),
              parts));
    }
    return List.copyOf(paths.values());
  }
}

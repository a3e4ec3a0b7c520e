package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ColumnCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decodes the tables of a commit in the {@link ChangeFeed}. Confined to one thread. */
final class FeedContent {
  /** By their JSON, which costs more to parse than a row. */
  private final RecentValues<DataType> types = new RecentValues<>(FeedContent::parseType);

  /**
   * A decoded commit.
   *
   * @param previous the timestamp of the shard's commit before it; null in some entries of earlier
   *     releases
   * @param published for each table as in {@link FedTable}; empty if none is published
   * @param sizeBytes of its content
   */
  record Decoded(
      List<TableChanges> tables, @Nullable Long previous, List<byte[]> published, long sizeBytes) {}

  Decoded read(FeedCommit commit) {
    FeedCommit.Cursor in = commit.new Cursor(0);
    List<TableChanges> tables = new ArrayList<>();
    for (long left = in.read(ByteReader::getVarLong); left != 0; left--) {
      long tableId = in.read(ByteReader::getVarLong);
      List<ChangedRows> removed = readBatches(commit, in);
      tables.add(new TableChanges(tableId, removed, readBatches(commit, in)));
    }
    Long previous = in.isAtEnd() ? null : in.read(ByteReader::getLong);
    List<byte[]> published = new ArrayList<>();
    while (!in.isAtEnd()) {
      published.add(in.read(ByteReader::getSizedBytes));
    }
    return new Decoded(tables, previous, published, in.offset());
  }

  /** Keeps the batches of a small commit, and only the offsets of those of a large one. */
  private List<ChangedRows> readBatches(FeedCommit commit, FeedCommit.Cursor in) {
    List<Supplier<ChangedRows>> batches = new ArrayList<>();
    long rows = 0;
    for (long left = in.read(ByteReader::getVarLong); left != 0; left--) {
      long start = in.offset();
      ChangedRows batch = in.read(this::readBatch);
      long end = in.offset();
      rows += batch.rows().size();
      batches.add(commit.hasOnePart() ? () -> batch : () -> readBatch(commit.bytes(start, end)));
    }
    return new LazyBatches(batches, rows);
  }

  private ChangedRows readBatch(ByteReader in) {
    int rows = Math.toIntExact(in.getVarLong());
    int width = in.getCount(2);
    int[] ids = new int[width];
    ColumnVector[] columns = new ColumnVector[width];
    for (int column = 0; column < width; column++) {
      ids[column] = (int) in.getVarLong();
      DataType type = types.get(ids[column], in.getSizedBytes());
      columns[column] = ColumnCodec.read(type, rows, in);
    }
    return new ChangedRows(ids, Batch.of(rows, columns));
  }

  private static DataType parseType(byte[] json) {
    return RecordJson.fromJson(
        JsonText.read(new String(json, StandardCharsets.UTF_8), "the change feed"),
        DataType.class,
        "the change feed");
  }
}

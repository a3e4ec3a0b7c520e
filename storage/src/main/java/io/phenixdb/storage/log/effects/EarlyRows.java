package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.delta.StoredColumns;
import io.phenixdb.storage.delta.StoredColumns.Encoded;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a large commit has logged before it got its timestamp, kept by a reader of the log
 * until that commit follows. Only one commit at a time logs early. Confined to one thread.
 */
public final class EarlyRows {
  private static final String SOURCE = "a log record with early rows";

  /** Null if the reader does not want rows. */
  private final @Nullable CommitParts records;

  private long lastIndex;

  /**
   * Tells that the new rows of a table are in the log already, one record for each batch.
   *
   * @param firstNumber the number of the first of these records
   * @param timeColumnId the column that gets the time of the commit and is logged again, or null
   */
  public record Reference(int firstNumber, @Nullable Integer timeColumnId) {
    /** Whether a column is that one. */
    public boolean isLoggedAgain(int columnId) {
      return timeColumnId != null && timeColumnId == columnId;
    }
  }

  EarlyRows(@Nullable CommitParts records) {
    this.records = records;
  }

  /** Keeps the rows, in files if there are any. */
  public static EarlyRows keptIn(@Nullable ScratchFiles files) {
    return new EarlyRows(new CommitParts(files));
  }

  /** Leaves the rows out of the commits that are decoded. */
  public static EarlyRows skipped() {
    return new EarlyRows(null);
  }

  /**
   * The record of one batch.
   *
   * @param number counts the early records of the commit from 0
   * @param out a buffer, whose content is lost
   */
  public static LogRecord encode(
      long transactionId, int number, InsertedRows rows, ByteWriter out) {
    out.clear();
    out.putByte(EffectsCodec.EARLY_ROWS);
    out.putVarLong(number);
    RowsCodec.write(rows, _ -> true, true, out);
    return new LogRecord(LogRecordType.PART, transactionId, 0, 0, out.toByteArray());
  }

  /**
   * Whether a record has early rows, judging by its header, which is not encrypted. In a cluster,
   * such a record is a group by itself.
   */
  public static boolean areIn(LogRecord content) {
    return content.type() == LogRecordType.PART && content.commitTimestamp() == 0;
  }

  /**
   * Takes a record if it has early rows, and returns whether it has. May be repeated after a
   * failure.
   */
  public boolean accept(LogPosition position, LogRecord content) {
    byte[] payload = content.payload();
    if (content.type() != LogRecordType.PART
        || payload.length == 0
        || payload[0] != EffectsCodec.EARLY_ROWS) {
      return false;
    }
    if (records != null) {
      if (number(new ByteReader(payload, SOURCE)) == 0) {
        records.clear(); // The commit before has failed.
      }
      records.add(position, content);
      lastIndex = position.index();
    }
    return true;
  }

  private static long number(ByteReader in) {
    in.skip(1);
    return in.getVarLong();
  }

  /** Forgets the rows if they are those of a commit that has been decoded. */
  public void release(LogPosition position, LogRecord commit) {
    if (records != null && records.belongs(position, commit)) {
      records.clear();
    }
  }

  /** Forgets the rows before a checkpoint, whose commit must have failed. */
  public void releaseBefore(LogPosition checkpoint) {
    if (records != null && lastIndex <= checkpoint.index()) {
      records.clear();
    }
  }

  /** Reads the rest of an item that refers to early rows. Returns null if they are skipped. */
  @Nullable InsertedRows resolve(
      TableDefinition table, long[] rowIds, ByteReader item, MemorySegment payload) {
    long number = item.getVarLong();
    StoredColumns again = RowsCodec.locate(table, rowIds.length, item, payload);
    if (records == null) {
      return null;
    }
    if (number < 0 || number >= records.count()) {
      throw item.corrupt("a reference to missing early rows");
    }
    MemorySegment early = records.payload((int) number);
    ByteReader in = new ByteReader(early.asByteBuffer(), SOURCE);
    if (number(in) != number) {
      throw in.corrupt("a number other than " + number);
    }
    InsertedRows rows = RowsCodec.read(table, rowIds, in, early);
    for (int i = 0; i < again.ids().length; i++) {
      int id = again.ids()[i];
      if (Arrays.stream(rows.columnIds()).noneMatch(other -> other == id)) {
        throw in.corrupt("no column " + id);
      }
      Encoded bytes = again.encoded(i);
      rows = rows.with(id, old -> again.column(id, old.type()), _ -> bytes);
    }
    return rows;
  }
}

package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where the rows of each table begin new chunks, which makes all chunks before final: the content
 * of an ALIGN record.
 *
 * @param nextRowIds the next row id by table
 * @param move rows before the boundaries that go to another tier, or null. It stands at the end of
 *     the record, where releases that do not replicate moves ignore it
 */
public record RowBoundaries(Map<Long, Long> nextRowIds, @Nullable RowMove move) {
  public RowBoundaries {
    nextRowIds = Map.copyOf(nextRowIds);
  }

  /** Where the next chunk of a table begins; 0 for a table that is not named. */
  public long nextRowId(long tableId) {
    return nextRowIds.getOrDefault(tableId, 0L);
  }

  /** Its log record. */
  public LogRecord toRecord() {
    ByteWriter out = new ByteWriter(16 * nextRowIds.size() + 8);
    out.putVarLong(nextRowIds.size());
    nextRowIds.forEach((tableId, rowId) -> {
      out.putVarLong(tableId);
      out.putVarLong(rowId);
    });
    if (move != null) {
      move.write(out);
    }
    return new LogRecord(LogRecordType.ALIGN, 0, 0, 0, out.toByteArray());
  }

  /** The content of a record. */
  public static RowBoundaries of(LogRecord content) {
    ByteReader in = new ByteReader(content.payload(), "an ALIGN record of the log");
    int count = in.getCount(2);
    Map<Long, Long> nextRowIds = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      nextRowIds.put(in.getVarLong(), in.getVarLong());
    }
    return new RowBoundaries(nextRowIds, in.remaining() == 0 ? null : RowMove.read(in));
  }
}

package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.codec.ColumnCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes commits as the entries of a {@link ChangeFeed}. Confined to one thread at a time. */
final class FeedWriter {
  private static final int PART_BYTES = JournalQueue.MAX_ENTRY_BYTES - 64;
  private static final int FIRST_BYTES = 2048;
  private static final int MAX_TYPES = 1024;
  private static final int HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES + 1;

  private final JournalQueue queue;

  /** The JSON of types. Writing it costs more than a row, and so does the hash code of a type. */
  private final Map<DataType, byte[]> types = new IdentityHashMap<>();

  FeedWriter(JournalQueue queue) {
    this.queue = queue;
  }

  /** Appends the entries of a commit. If it is one entry, returns what a reader would decode. */
  FeedContent.@Nullable Decoded write(
      long logIndex, long timestamp, List<FedTable> tables, @Nullable Long previous) {
    List<TableChanges> written = new ArrayList<>(tables.size());
    List<byte[]> definitions = new ArrayList<>(tables.size());
    Parts parts = new Parts(logIndex, timestamp);
    parts.content.putVarLong(tables.size());
    boolean published = false;
    for (FedTable table : tables) {
      parts.content.putVarLong(table.tableId());
      List<ChangedRows> removed = write(table.removed(), parts);
      written.add(new TableChanges(table.tableId(), removed, write(table.added(), parts)));
      definitions.add(table.published());
      published |= table.published().length > 0;
    }
    if (previous != null) {
      parts.content.putLong(previous);
    }
    if (published) {
      definitions.forEach(parts.content::putSizedBytes);
    }
    parts.end();
    return parts.part > 1
        ? null
        : new FeedContent.Decoded(
            written, previous, published ? definitions : List.of(), parts.content.size());
  }

  /** Returns the batches that are in the first entry. All of them may not fit into memory. */
  private List<ChangedRows> write(FedTable.Batches batches, Parts parts) {
    List<ChangedRows> first = new ArrayList<>(1);
    ByteWriter out = parts.content;
    out.putVarLong(batches.count());
    for (ChangedRows batch : batches.rows()) {
      out.putVarLong(batch.rows().size());
      out.putVarLong(batch.columnIds().length);
      for (int i = 0; i < batch.columnIds().length; i++) {
        ColumnVector column = batch.rows().column(i);
        out.putVarLong(batch.columnIds()[i]);
        out.putSizedBytes(json(column.type()));
        ColumnCodec.write(column, out);
      }
      parts.flush();
      if (parts.part == 0) {
        first.add(batch);
      }
    }
    return first;
  }

  private byte[] json(DataType type) {
    if (types.size() > MAX_TYPES) {
      types.clear();
    }
    return types.computeIfAbsent(
        type,
        key ->
            JsonText.write(RecordJson.toJson(key))
                .replaceAll("\\n *", "")
                .getBytes(StandardCharsets.UTF_8));
  }

  /** Cuts the content of a commit into entries while it is written. */
  private final class Parts {
    final ByteWriter content = new ByteWriter(FIRST_BYTES);
    private final long logIndex;
    private final long timestamp;
    private int part;

    Parts(long logIndex, long timestamp) {
      this.logIndex = logIndex;
      this.timestamp = timestamp;
    }

    /** Appends what is more than the last part may have. */
    void flush() {
      int from = 0;
      for (; content.size() - from > PART_BYTES; from += PART_BYTES) {
        append(from, PART_BYTES, false);
      }
      if (from > 0) {
        byte[] rest = Arrays.copyOfRange(content.array(), from, content.size());
        content.clear();
        content.putBytes(rest, 0, rest.length);
      }
    }

    void end() {
      flush();
      append(0, content.size(), true);
    }

    private void append(int from, int count, boolean last) {
      ByteWriter out = new ByteWriter(count + HEADER_BYTES);
      out.putLong(logIndex);
      out.putLong(timestamp);
      out.putInt(part++);
      out.putByte(last ? 1 : 0);
      out.putBytes(content.array(), from, count);
      queue.append(out.array().length == out.size() ? out.array() : out.toByteArray());
    }
  }
}

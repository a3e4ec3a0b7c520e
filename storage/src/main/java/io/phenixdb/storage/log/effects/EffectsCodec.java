package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ChangeRecord;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance.Origin;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Commit effects as log records: items one after the other, cut between items into PART records
 * once {@value #PART_BYTES} bytes have gathered, and where the rows of another schema begin: each
 * record can be encrypted with the key of one. The last record is a COMMIT.
 * docs/formats/commit-log.md gives the items byte for byte. Stateless.
 */
public final class EffectsCodec {
  private static final int PART_BYTES = 256 << 10;
  private static final String SOURCE = "a log record";
  private static final int CATALOG = 1;
  private static final int SEQUENCE = 2;
  private static final int ENDED = 3;
  private static final int INSERTED = 4;
  private static final int MORE_ENDED = 5;
  private static final int PATCH = 6;
  static final int EARLY_ROWS = 7;
  private static final int INSERTED_EARLY = 8;

  private EffectsCodec() {}

  /** The records of a commit. */
  public static List<LogRecord> encode(CommitEffects effects) {
    return encode(effects, new ByteWriter(0), null);
  }

  /**
   * The records of a commit.
   *
   * @param out a buffer to put them together in; what it holds is lost
   * @param before the catalog before the commit, against which changes may be abbreviated; null for
   *     a log that other nodes read
   */
  public static List<LogRecord> encode(
      CommitEffects effects, ByteWriter out, @Nullable CatalogVersion before) {
    List<LogRecord> records = new ArrayList<>(1);
    new Encoder(effects, out, before).forEachRemaining(records::add);
    return records;
  }

  /**
   * The records of a commit, each made when it is asked for: together they may not fit.
   *
   * @param before a record that precedes them, or null
   * @param shared whether other nodes read the log
   */
  public static Iterator<LogRecord> encodeOneByOne(
      CommitEffects effects, @Nullable LogRecord before, boolean shared) {
    Encoder encoder = new Encoder(effects, new ByteWriter(PART_BYTES + PART_BYTES / 2), null);
    encoder.before = before;
    encoder.local = !shared;
    return encoder;
  }

  private static final class Encoder implements Iterator<LogRecord> {
    private final CommitEffects effects;
    private final ByteWriter out;
    private final Iterator<TableEffects> tables;
    private @Nullable TableEffects table;
    private Iterator<long[]> ended = Collections.emptyIterator();
    private int endedKind;
    private int inserted;
    private boolean complete;

    /** Whether the log is read by no other node, which may be of an earlier release. */
    private boolean local;

    private @Nullable LogRecord before;

    /** What the gathered items are of: a schema, or none. */
    private String schema = "";

    Encoder(CommitEffects effects, ByteWriter out, @Nullable CatalogVersion before) {
      this.effects = effects;
      this.out = out;
      this.tables = effects.tables().iterator();
      this.local = before != null;
      out.clear();
      for (CatalogChange change : effects.catalogChanges()) {
        out.putByte(CATALOG);
        Map<String, Object> json = new LinkedHashMap<>();
        if (PartitionDelta.of(change, before) instanceof PartitionDelta delta) {
          json.put(PartitionDelta.MEMBER, RecordJson.toJson(delta));
        } else {
          json.putAll(RecordJson.toJson(ChangeRecord.of(change)));
        }
        out.putString(JsonText.write(json));
      }
      for (SequenceAdvance advance : effects.sequences()) {
        // Readers of every release accept a repeated item, unlike a longer one.
        for (int i = advance.origin() == Origin.SET ? 2 : 1; i > 0; i--) {
          out.putByte(SEQUENCE);
          writeSequence(advance, out);
        }
      }
      for (ColumnPatch patch : effects.patches()) {
        out.putByte(PATCH);
        out.putVarLong(patch.tableId());
        out.putString(JsonText.write(RecordJson.toJson(patch.column())));
        out.putVarLong(patch.encoded().byteSize());
        out.putBytes(patch.encoded());
        schema = patch.schema();
      }
    }

    @Override
    public boolean hasNext() {
      return !complete;
    }

    @Override
    public LogRecord next() {
      if (before instanceof LogRecord first) {
        before = null;
        return first;
      }
      while (hasItem()) {
        TableEffects next = Objects.requireNonNull(table);
        if (out.size() >= PART_BYTES || (out.size() > 0 && !schema.equals(next.schema()))) {
          return logRecord(LogRecordType.PART);
        }
        schema = next.schema();
        writeItem(next);
      }
      complete = true;
      return logRecord(LogRecordType.COMMIT);
    }

    private boolean hasItem() {
      while (table == null || (!ended.hasNext() && inserted == table.inserted().size())) {
        if (!tables.hasNext()) {
          return false;
        }
        table = tables.next();
        ended = table.ended().iterator();
        endedKind = ENDED;
        inserted = 0;
      }
      return true;
    }

    private void writeItem(TableEffects of) {
      if (ended.hasNext()) {
        out.putByte(endedKind);
        out.putVarLong(of.tableId());
        writeRuns(ended.next(), out);
        endedKind = MORE_ENDED;
      } else {
        writeRows(of, inserted++);
      }
    }

    private void writeRows(TableEffects of, int batch) {
      InsertedRows rows = of.inserted().get(batch);
      EarlyRows.Reference early = of.early();
      out.putByte(early == null ? INSERTED : INSERTED_EARLY);
      out.putVarLong(of.tableId());
      if (rows.count() > 0 && rows.isConsecutive()) {
        writeRun(rows.rowId(0), rows.count(), out);
      } else {
        writeRuns(rows.rowIds(), out);
      }
      if (early != null) {
        out.putVarLong(early.firstNumber() + batch);
      }
      RowsCodec.write(rows, early == null ? _ -> true : early::isLoggedAgain, local, out);
    }

    private LogRecord logRecord(LogRecordType type) {
      LogRecord content =
          new LogRecord(
              type,
              effects.transactionId(),
              effects.commitTimestamp(),
              effects.catalogVersion(),
              out.toByteArray(),
              false,
              schema);
      out.clear();
      return content;
    }
  }

  /** The record of a sequence's ceiling. */
  public static LogRecord encodeSequence(SequenceAdvance advance, long catalogVersion) {
    ByteWriter out = new ByteWriter(32);
    writeSequence(advance, out);
    if (advance.origin() != null) {
      out.putByte(advance.origin() == Origin.SET ? 1 : 0);
    }
    return new LogRecord(LogRecordType.SEQUENCE, 0, 0, catalogVersion, out.toByteArray());
  }

  /** The content of a SEQUENCE record. */
  public static SequenceAdvance decodeSequence(LogRecord content) {
    ByteReader in = new ByteReader(content.payload(), "a SEQUENCE record of the log");
    SequenceAdvance advance = readSequence(in);
    return in.remaining() == 0
        ? advance
        : advance.with(in.getByte() == 1 ? Origin.SET : Origin.STEP);
  }

  /**
   * Whether a commit changes the catalog: such changes come first in its first record.
   *
   * @param first the first record of a commit
   */
  public static boolean changesCatalog(LogRecord first) {
    return first.payload().length > 0 && first.payload()[0] == CATALOG;
  }

  /**
   * The effects that {@link #encode} turned into records.
   *
   * @param records PARTs and the COMMIT of one transaction, in order
   * @param catalog the catalog just before the commit
   */
  public static CommitEffects decode(List<LogRecord> records, CatalogVersion catalog) {
    return decode(List.of(), records, EarlyRows.keptIn(null), catalog);
  }

  /**
   * The same of a commit whose first records are in files, where its rows stay.
   *
   * @param stored payloads of the first records
   */
  static CommitEffects decode(
      List<MemorySegment> stored,
      List<LogRecord> records,
      EarlyRows early,
      CatalogVersion catalog) {
    Decoder decoder = new Decoder(catalog, early);
    for (MemorySegment payload : stored) {
      decoder.items(payload);
    }
    for (LogRecord part : records) {
      decoder.items(MemorySegment.ofArray(part.payload()));
    }
    LogRecord last = records.getLast();
    return new CommitEffects(
        last.transactionId(),
        last.commitTimestamp(),
        last.schemaVersion(),
        decoder.changes,
        decoder.sequences,
        decoder.tables(),
        decoder.patches);
  }

  private static void writeSequence(SequenceAdvance advance, ByteWriter out) {
    out.putVarLong(advance.sequenceId());
    out.putLong(advance.next());
    out.putByte(advance.exhausted() ? 1 : 0);
  }

  private static SequenceAdvance readSequence(ByteReader in) {
    return new SequenceAdvance(in.getVarLong(), in.getLong(), in.getByte() != 0);
  }

  /** Ascending ids as runs: gap to the run before, length. */
  static void writeRuns(long[] ids, ByteWriter out) {
    out.putVarLong(ids.length);
    long previous = 0;
    for (int i = 0; i < ids.length; ) {
      int end = i + 1;
      while (end < ids.length && ids[end] == ids[end - 1] + 1) {
        end++;
      }
      out.putVarLong(ids[i] - previous);
      out.putVarLong(end - i);
      previous = ids[end - 1];
      i = end;
    }
  }

  private static void writeRun(long first, int count, ByteWriter out) {
    out.putVarLong(count);
    out.putVarLong(first);
    out.putVarLong(count);
  }

  private static long[] readRuns(ByteReader in) {
    return readRuns(in, Integer.MAX_VALUE - 8);
  }

  static long[] readRuns(ByteReader in, int most) {
    long count = in.getVarLong();
    if (count < 0 || count > most) {
      throw in.corrupt("a list of " + count + " rows");
    }
    long[] ids = new long[(int) Math.min(count, 1 << 16)];
    int filled = 0;
    long id = 0;
    while (filled < count) {
      id += in.getVarLong();
      long length = in.getVarLong();
      if (length < 1 || length > count - filled) {
        throw in.corrupt("a run of " + length + " rows");
      }
      if (filled + length > ids.length) {
        ids = java.util.Arrays.copyOf(ids, in.fitting(Math.min(count, 2 * (filled + length))));
      }
      for (int i = 0; i < length; i++) {
        ids[filled++] = id + i;
      }
      id += length - 1;
    }
    return ids.length == count ? ids : java.util.Arrays.copyOf(ids, (int) count);
  }

  private static final class Decoder {
    private final EarlyRows early;
    private final CatalogVersion before;
    private CatalogVersion catalog;
    final List<CatalogChange> changes = new ArrayList<>();
    final List<SequenceAdvance> sequences = new ArrayList<>();
    final List<ColumnPatch> patches = new ArrayList<>();
    private final Map<Long, EndedRows> ended = new LinkedHashMap<>();
    private final Map<Long, RowIdSet> manyEnded = new LinkedHashMap<>();
    private final Map<Long, List<InsertedRows>> inserted = new LinkedHashMap<>();

    Decoder(CatalogVersion catalog, EarlyRows early) {
      this.early = early;
      this.before = catalog;
      this.catalog = catalog;
    }

    void items(MemorySegment payload) {
      ByteReader in = new ByteReader(payload.asByteBuffer(), SOURCE);
      while (in.remaining() > 0) {
        item(in, payload);
      }
    }

    private void item(ByteReader in, MemorySegment payload) {
      switch (in.getByte()) {
        case CATALOG -> {
          Object json = JsonText.read(in.getString(), "a log record");
          CatalogChange change =
              json instanceof Map<?, ?> item && item.containsKey(PartitionDelta.MEMBER)
                  ? RecordJson.fromJson(
                          item.get(PartitionDelta.MEMBER), PartitionDelta.class, SOURCE)
                      .expand(before, in)
                  : RecordJson.fromJson(json, ChangeRecord.class, SOURCE).content();
          catalog = apply(change, in);
          changes.add(change);
        }
        case SEQUENCE -> {
          SequenceAdvance advance = readSequence(in);
          if (!sequences.isEmpty() && sequences.getLast().equals(advance)) {
            advance = sequences.removeLast().with(Origin.SET);
          }
          sequences.add(advance);
        }
        case ENDED -> {
          long tableId = in.getVarLong();
          ended.put(tableId, EndedRows.of(readRuns(in)));
          inserted.putIfAbsent(tableId, new ArrayList<>());
        }
        case MORE_ENDED -> moreEnded(in.getVarLong(), readRuns(in));
        case INSERTED -> rows(in, payload, false);
        case INSERTED_EARLY -> rows(in, payload, true);
        case PATCH ->
            patches.add(
                new ColumnPatch(
                    in.getVarLong(),
                    RecordJson.fromJson(
                        JsonText.read(in.getString(), SOURCE), PendingColumn.class, SOURCE),
                    "",
                    MemorySegment.ofArray(in.getBytes(in.getCount(1)))));
        default -> throw in.corrupt("an item of unknown kind");
      }
    }

    private void moreEnded(long tableId, long[] rowIds) {
      RowIdSet all =
          manyEnded.computeIfAbsent(
              tableId,
              id -> {
                RowIdSet begun = new RowIdSet();
                for (long[] first : ended.getOrDefault(id, EndedRows.NONE)) {
                  Arrays.stream(first).forEach(begun::add);
                }
                return begun;
              });
      Arrays.stream(rowIds).forEach(all::add);
    }

    private CatalogVersion apply(CatalogChange change, ByteReader in) {
      try {
        return catalog.apply(change, catalog.version());
      } catch (RuntimeException e) {
        // What was written had been applied once: what does not fit now was not written so.
        throw in.corrupt("a catalog change that does not fit (" + e.getMessage() + ")");
      }
    }

    private void rows(ByteReader in, MemorySegment payload, boolean loggedEarly) {
      long tableId = in.getVarLong();
      TableDefinition table = catalog.table(tableId);
      if (table == null) {
        throw in.corrupt("rows of table " + tableId + ", which does not exist");
      }
      long[] rowIds = readRuns(in);
      InsertedRows rows =
          loggedEarly
              ? early.resolve(table, rowIds, in, payload)
              : RowsCodec.read(table, rowIds, in, payload);
      if (rows != null) {
        inserted.computeIfAbsent(tableId, id -> new ArrayList<>()).add(rows);
      }
    }

    List<TableEffects> tables() {
      List<TableEffects> tables = new ArrayList<>();
      manyEnded.forEach((tableId, rowIds) -> ended.put(tableId, EndedRows.of(rowIds)));
      inserted.forEach((tableId, rows) ->
          tables.add(new TableEffects(tableId, ended.getOrDefault(tableId, EndedRows.NONE), rows)));
      return tables;
    }
  }
}

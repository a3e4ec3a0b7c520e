package io.phenixdb.migration.source.mysql;

import static java.util.Objects.requireNonNull;

import com.github.shyiko.mysql.binlog.event.EventData;
import com.github.shyiko.mysql.binlog.event.EventType;
import com.github.shyiko.mysql.binlog.event.TableMapEventData;
import com.github.shyiko.mysql.binlog.event.deserialization.AbstractRowsEventDataDeserializer;
import com.github.shyiko.mysql.binlog.event.deserialization.ColumnType;
import com.github.shyiko.mysql.binlog.io.ByteArrayInputStream;
import io.phenixdb.migration.model.Change;
import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Table;
import java.io.IOException;
import java.io.Serializable;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the events that carry rows. The library reads numbers and blobs. Dates, times and strings
 * are read here, because the library's Java types lose zero dates, negative times and character
 * sets. Confined to one thread.
 */
final class RowImages extends AbstractRowsEventDataDeserializer<EventData> {
  private static final int TABLE_ID_BYTES = 6;
  private static final int NO_FOREIGN_KEY_CHECKS = 2;
  private static final Set<EventType> WITH_EXTRA_DATA =
      Set.of(EventType.EXT_WRITE_ROWS, EventType.EXT_UPDATE_ROWS, EventType.EXT_DELETE_ROWS);

  private final FollowedTables tables;
  private final CharacterSets characterSets;
  private final Map<Long, TableMapEventData> described;
  private final Map<Table, List<MySqlType>> types = new HashMap<>();

  /** A decoder that shares the empty map {@code described} with its superclass. */
  RowImages(
      FollowedTables tables, CharacterSets characterSets, Map<Long, TableMapEventData> described) {
    super(described);
    this.characterSets = characterSets;
    this.tables = tables;
    this.described = described;
    for (Table table : tables.all()) {
      types.put(
          table,
          table.declared().stream().map(column -> new MySqlType(column.sourceType())).toList());
    }
  }

  /** Takes the event that says which table the following rows belong to. */
  void describe(TableMapEventData table) {
    if (tables.find(table.getDatabase(), table.getTable()) != null) {
      described.put(table.getTableId(), table);
    } else {
      described.remove(table.getTableId());
    }
  }

  /** The changes in an event, or none if its table is not migrated. */
  List<Change> changes(EventType type, byte[] data) {
    try {
      ByteArrayInputStream in = new ByteArrayInputStream(data);
      TableMapEventData map = described.get(in.readLong(TABLE_ID_BYTES));
      return map == null ? List.of() : changes(type, map, in);
    } catch (IOException e) {
      throw new MigrationException("the binary log has a damaged event: " + e.getMessage(), e);
    }
  }

  private List<Change> changes(EventType type, TableMapEventData map, ByteArrayInputStream in)
      throws IOException {
    Table table = requireNonNull(tables.find(map.getDatabase(), map.getTable()));
    boolean cascades = (in.readInteger(2) & NO_FOREIGN_KEY_CHECKS) == 0;
    if (WITH_EXTRA_DATA.contains(type)) {
      in.skipNBytes(in.readInteger(2) - 2);
    }
    int width = in.readPackedInteger();
    BitSet present = in.readBitSet(width, true);
    if (EventType.isUpdate(type)) {
      present.and(in.readBitSet(width, true));
    }
    // Hidden columns, such as the hash of a long unique key, follow the declared ones.
    if (width < table.declared().size()) {
      throw MigrationException.altered(table.source(), "a column was removed");
    }
    if (present.cardinality() < width) {
      throw new MigrationException(
          "a session has changed table %s without binlog_row_image = FULL. %s"
              .formatted(table.source(), MigrationException.recopy(table.source())));
    }
    List<Change> changes = new ArrayList<>();
    while (in.available() > 0) {
      Row row = row(table, deserializeRow(map.getTableId(), present, in));
      if (EventType.isUpdate(type)) {
        Row after = row(table, deserializeRow(map.getTableId(), present, in));
        changes.add(new Change.Update(table, row, after, new BitSet(), cascades));
      } else {
        changes.add(
            EventType.isWrite(type)
                ? new Change.Insert(table, row)
                : new Change.Delete(table, row, cascades));
      }
    }
    return changes;
  }

  private Row row(Table table, Serializable[] cells) throws IOException {
    List<MySqlType> declared = requireNonNull(types.get(table));
    @Nullable String[] values = new String[table.columns().size()];
    Column bad = null;
    String reason = "";
    for (int i = 0, position = 0; i < declared.size(); i++) {
      Column column = table.declared().get(i);
      if (position == values.length || !column.equals(table.columns().get(position))) {
        continue;
      }
      try {
        values[position] =
            cells[i] == null ? null : declared.get(i).fromLog(cells[i], characterSets);
      } catch (IllegalArgumentException e) {
        bad = column;
        reason = MigrationException.reason(e);
      } catch (ClassCastException | IndexOutOfBoundsException e) {
        throw MigrationException.altered(
            table.source(), "column " + column.sourceName() + " has another type");
      }
      position++;
    }
    if (bad != null) {
      throw MigrationException.ofValue(table, bad, new Row(values), reason).inLogOf(table);
    }
    return new Row(values);
  }

  @Override
  protected Serializable deserializeCell(
      ColumnType type, int meta, int length, ByteArrayInputStream in) throws IOException {
    if (type == null
        || type == ColumnType.TIME
        || type == ColumnType.DATETIME
        || type == ColumnType.TIMESTAMP) {
      throw new MigrationException(
          "the binary log has a compressed column, or times in the format of MySQL 5.5. Rebuild the table without them. "
              + MigrationException.START_AGAIN);
    }
    return switch (type) {
      case STRING -> in.read(in.readInteger(length < 256 ? 1 : 2));
      case VARCHAR, VAR_STRING -> in.read(in.readInteger(meta < 256 ? 1 : 2));
      case YEAR -> {
        int since1900 = in.readInteger(1);
        yield since1900 == 0 ? 0 : 1900 + since1900;
      }
      case DATE -> {
        int date = in.readInteger(3);
        yield date(date >> 9, (date >> 5) & 15, date & 31);
      }
      case TIME_V2 -> time(meta, in);
      case DATETIME_V2 -> {
        long packed = bigEndian(5, in) - (1L << 39);
        long months = packed >> 22;
        yield date(months / 13, months % 13, (packed >> 17) & 31)
            + " "
            + clock(packed & 0x1FFFF, fraction(meta, in));
      }
      case TIMESTAMP_V2 -> timestamp(bigEndian(4, in), fraction(meta, in));
      default -> super.deserializeCell(type, meta, length, in);
    };
  }

  /** A time and its fraction form one signed number, stored with an offset. */
  private static String time(int digits, ByteArrayInputStream in) throws IOException {
    int fractionBytes = (digits + 1) / 2;
    int fractionBits = Byte.SIZE * fractionBytes;
    long packed = bigEndian(3 + fractionBytes, in) - (1L << (23 + fractionBits));
    long magnitude = Math.abs(packed);
    long micros = micros(magnitude & ((1L << fractionBits) - 1), fractionBytes);
    return (packed < 0 ? "-" : "") + clock(magnitude >> fractionBits, micros);
  }

  private static String timestamp(long seconds, long micros) {
    if (seconds == 0 && micros == 0) {
      return "0000-00-00 00:00:00";
    }
    LocalDateTime at = LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC);
    return at.toLocalDate()
        + " "
        + clock((at.getHour() << 12) | (at.getMinute() << 6) | at.getSecond(), micros);
  }

  static String date(long year, long month, long day) {
    return padded(year, 4) + "-" + padded(month, 2) + "-" + padded(day, 2);
  }

  /** Minutes and seconds have six bits each, below the hours. */
  static String clock(long packed, long micros) {
    return padded(packed >> 12, 2)
        + ":"
        + padded((packed >> 6) & 63, 2)
        + ":"
        + padded(packed & 63, 2)
        + "."
        + padded(micros, 6);
  }

  private static String padded(long number, int digits) {
    String text = Long.toString(number);
    return "0".repeat(Math.max(0, digits - text.length())) + text;
  }

  private static long fraction(int digits, ByteArrayInputStream in) throws IOException {
    int bytes = (digits + 1) / 2;
    return micros(bigEndian(bytes, in), bytes);
  }

  /** Each byte of a fraction adds two decimal digits. */
  private static long micros(long fraction, int bytes) {
    return fraction * Math.powExact(100, 3 - bytes);
  }

  private static long bigEndian(int bytes, ByteArrayInputStream in) throws IOException {
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      value = (value << Byte.SIZE) | in.read();
    }
    return value;
  }

  /** Events are decoded by {@link #changes(EventType, byte[])}, not by the library's client. */
  @Override
  public EventData deserialize(ByteArrayInputStream in) {
    throw new UnsupportedOperationException();
  }
}

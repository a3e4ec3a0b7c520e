package io.phenixdb.server.telemetry.format;

import io.phenixdb.server.telemetry.store.ColumnValues;
import io.phenixdb.server.telemetry.store.TableRows;
import io.phenixdb.server.telemetry.store.TableShape;
import io.phenixdb.server.telemetry.store.ValueKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The table of a measurement, with its columns by the bytes of their names. A line mostly has the
 * names of the line before, so those are compared first. Confined to one thread.
 */
final class Measurement {
  private final byte[] body;
  private final TableRows rows;
  private final List<Key> lastTags = new ArrayList<>();
  private final List<Key> lastFields = new ArrayList<>();

  /**
   * The name of a tag or a field.
   *
   * @param written as the line has it
   * @param name in UTF-8, without escapes
   */
  @SuppressWarnings("ArrayRecordComponent") // Keys are never compared.
  record Key(Slice written, byte[] name, ColumnValues column) {}

  Measurement(byte[] body, TableRows rows) {
    this.body = body;
    this.rows = rows;
  }

  TableRows rows() {
    return rows;
  }

  /** The key of a line's next tag or field. Positions count from 0 for each of the two. */
  Key key(int position, int start, int end, ValueKind kind) {
    List<Key> last = kind == ValueKind.TAG ? lastTags : lastFields;
    if (position < last.size() && last.get(position).written().matches(start, end)) {
      return last.get(position);
    }
    byte[] name = LineText.name(body, start, end);
    Key key = new Key(new Slice(body, start, end), name, column(name, kind));
    if (position < last.size()) {
      last.set(position, key);
    } else {
      last.add(key);
    }
    return key;
  }

  private ColumnValues column(byte[] name, ValueKind kind) {
    String text = new String(name, StandardCharsets.UTF_8);
    if (text.isEmpty()) {
      throw LineText.malformed("a tag or a field has no name");
    }
    for (TableShape.Column reserved : TableShape.POINT_KEY) {
      if (reserved.name().equals(text)) {
        throw new DatabaseException(
            SqlState.INVALID_NAME,
            "\"" + text + "\" is reserved, and cannot name a tag or a field");
      }
    }
    return rows.column(new TableShape.Column(text, kind));
  }

  /** Takes back what the current line has added. */
  void abandonLine() {
    rows.abandonRow();
    lastTags.clear();
    lastFields.clear();
  }
}

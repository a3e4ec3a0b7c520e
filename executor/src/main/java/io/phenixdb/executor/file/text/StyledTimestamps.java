package io.phenixdb.executor.file.text;

import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.time.ZoneOffset;

/**
 * Whether all texts of a column are dates or timestamps that are written in one way. Confined to
 * one thread.
 */
final class StyledTimestamps {
  private final TimestampStyle style;
  private boolean any;
  private boolean timed;
  private boolean other;

  StyledTimestamps(TimestampStyle style) {
    this.style = style;
  }

  /** Takes one more text into account. */
  void add(String text) {
    if (other) {
      return;
    }
    try {
      String iso = style.iso(text);
      CastText.parse(iso, DataType.TIMESTAMP, ZoneOffset.UTC);
      timed |= iso.indexOf(':') >= 0;
      any = true;
    } catch (DatabaseException e) {
      other = true;
    }
  }

  /** Whether there were texts, all of them moments. */
  boolean fits() {
    return any && !other;
  }

  /** Whether some had a time of day. */
  boolean timed() {
    return timed;
  }
}

package io.phenixdb.executor.file.text;

import io.phenixdb.storage.column.type.DataType;
import org.jspecify.annotations.Nullable;

/**
 * A column as a text has it.
 *
 * @param name for messages
 * @param field position of its field in the records; {@link #NO_FIELD} for a column of NULLs
 * @param found whether the type was found from the first rows, so that a text for a missing value
 *     is one here too
 * @param unclear an ambiguous date of the column, or null
 */
public record TextColumn(
    String name,
    int field,
    DataType type,
    ValueStyle style,
    Nulls nulls,
    boolean found,
    @Nullable String unclear) {
  /** The position of a column that the file lacks. */
  public static final int NO_FIELD = -1;

  /** Where a text for NULL means NULL. */
  public enum Nulls {
    UNQUOTED,
    ALWAYS,
    NEVER
  }

  /** The column in records that have its field at a place, or {@link #NO_FIELD}. */
  TextColumn at(int place) {
    return new TextColumn(name, place, type, style, nulls, found, unclear);
  }

  /** The column with a date that cannot be read for sure. */
  TextColumn unclear(@Nullable String date) {
    return new TextColumn(name, field, type, style, nulls, found, date);
  }
}

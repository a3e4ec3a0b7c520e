package io.phenixdb.executor.file.text;

import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.type.DataType;
import java.util.Collection;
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
    NEVER;

    /** What the options FORCE_NULL and FORCE_NOT_NULL say of a column. */
    public static Nulls of(FileOptions options, String column) {
      return options.names(FileOption.FORCE_NOT_NULL, column)
          ? NEVER
          : options.names(FileOption.FORCE_NULL, column) ? ALWAYS : UNQUOTED;
    }

    /** Requires that those options name only some columns. */
    public static void requireKnown(FileOptions options, Collection<String> columns) {
      options.requireColumns(FileOption.FORCE_NULL, columns);
      options.requireColumns(FileOption.FORCE_NOT_NULL, columns);
    }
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

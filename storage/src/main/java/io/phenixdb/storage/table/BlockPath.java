package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.json.NumberRange;
import io.phenixdb.storage.column.json.PathColumn;
import io.phenixdb.storage.column.json.PathRange;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.table.SegmentPlace.SegmentBlock;
import io.phenixdb.storage.table.segment.StoredPath;
import io.phenixdb.storage.table.segment.ZoneMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A path of a JSONB column that a block of a segment has, with the zone maps of its columns. */
record BlockPath(SegmentBlock block, StoredPath path, ZoneMap values, ZoneMap forms) {

  /** Null unless the block has the path for the present values of the column. */
  static @Nullable BlockPath find(RowBlock rows, int columnId, List<String> names) {
    if (rows instanceof SegmentBlock block && !block.isPatched(columnId)) {
      for (StoredPath path : block.segment().paths()) {
        if (path.columnId() == columnId
            && path.names().equals(names)
            && block.zone(path.formsId()) instanceof ZoneMap forms
            && forms.nullCount() < block.rows()) {
          return new BlockPath(
              block, path, Objects.requireNonNull(block.zone(path.valuesId())), forms);
        }
      }
    }
    return null;
  }

  /** The ids of the columns that {@link #read} reads. */
  IntStream ids() {
    return hasOneForm()
        ? IntStream.of(path.valuesId())
        : IntStream.of(path.valuesId(), path.formsId());
  }

  /** The values of the first rows. */
  PathColumn read(int rows) {
    NumberRange range = range();
    return new PathColumn(
        block.column(path.valuesId(), range == null ? DataType.VARCHAR : DataType.BIGINT, rows),
        hasOneForm() ? null : (LongColumn) block.column(path.formsId(), DataType.BIGINT, rows),
        form(forms.max()),
        range);
  }

  /** Whether a row may lie in a range; there are no false negatives. */
  boolean mayMatch(PathRange wanted) {
    NumberRange range = range();
    return switch (wanted) {
      case PathRange.Texts texts ->
          range != null
              || values.mayMatch(new ColumnRange(0, texts.lower(), texts.upper()), block.rows());
      case PathRange.Numbers numbers -> range == null || range.mayMatch(numbers);
    };
  }

  private boolean hasOneForm() {
    return Objects.equals(forms.min(), forms.max()) && form(forms.max()) >= 0;
  }

  private static int form(@Nullable Object bound) {
    return ((Long) Objects.requireNonNull(bound)).intValue();
  }

  private @Nullable NumberRange range() {
    return values.min() instanceof Long min && values.max() instanceof Long max
        ? NumberRange.of(min, max, form(forms.min()), form(forms.max()))
        : null;
  }
}

package io.phenixdb.executor.file.json;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.phenixdb.executor.file.RecordText;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Rows as JSON objects, a line each. */
final class JsonLines implements RecordText {
  private final List<FileColumn> columns;
  private final ZoneId zone;

  JsonLines(List<FileColumn> columns, FileOptions options, ZoneId zone) {
    options.requireOnly(
        EnumSet.of(FileOption.ENCODING, FileOption.COMPRESSION), "a JSON file that is written");
    this.columns = columns;
    this.zone = zone;
  }

  @Override
  public @Nullable String header() {
    return null;
  }

  @Override
  public void append(Batch batch, int row, StringBuilder out) {
    out.append('{');
    for (int i = 0; i < batch.width(); i++) {
      text(columns.get(i).name(), out.append(i == 0 ? "" : ","));
      value(batch.column(i), row, out.append(':'));
    }
    out.append('}');
  }

  private void value(ColumnVector column, int row, StringBuilder out) {
    if (column.isNull(row)) {
      out.append("null");
      return;
    }
    if (column instanceof ArrayColumn arrays) {
      out.append('[');
      for (int i = arrays.offsets()[row]; i < arrays.offsets()[row + 1]; i++) {
        value(arrays.elements(), i, out.append(i == arrays.offsets()[row] ? "" : ","));
      }
      out.append(']');
      return;
    }
    String text = Objects.requireNonNull(ValueText.exact(column, row, zone));
    switch (column.type().kind()) {
      case BOOLEAN, TINYINT, SMALLINT, INTEGER, BIGINT, DECIMAL, JSON, VECTOR -> out.append(text);
      case REAL, DOUBLE, EXTENDED -> {
        char last = text.isEmpty() ? ' ' : text.charAt(text.length() - 1);
        if (column.type().isNumeric() && last >= '0' && last <= '9') {
          out.append(text);
        } else {
          text(text, out); // NaN and Infinity are no numbers in JSON
        }
      }
      default -> text(text, out);
    }
  }

  private static void text(String text, StringBuilder out) {
    out.append('"');
    JsonStringEncoder.getInstance().quoteAsString(text, out);
    out.append('"');
  }
}

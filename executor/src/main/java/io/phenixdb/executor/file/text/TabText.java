package io.phenixdb.executor.file.text;

import io.phenixdb.executor.file.RecordText;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.batch.Batch;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Rows in the text format of PostgreSQL's COPY, which {@link TabReader} describes. */
final class TabText implements RecordText {
  private static final Set<FileOption> OPTIONS =
      EnumSet.of(
          FileOption.HEADER,
          FileOption.DELIMITER,
          FileOption.NULL,
          FileOption.ENCODING,
          FileOption.COMPRESSION);

  private final List<FileColumn> columns;
  private final char delimiter;
  private final String nullText;
  private final boolean header;
  private final ZoneId zone;

  TabText(List<FileColumn> columns, FileOptions options, ZoneId zone) {
    options.requireOnly(OPTIONS, "a file of the format text");
    this.columns = columns;
    this.delimiter = TabFormat.delimiter(options);
    this.nullText = TabFormat.nullText(options);
    this.header = options.flag(FileOption.HEADER, false);
    this.zone = zone;
  }

  @Override
  public @Nullable String header() {
    return header
        ? columns.stream()
            .map(column -> escaped(column.name()))
            .collect(Collectors.joining(String.valueOf(delimiter)))
        : null;
  }

  @Override
  public void append(Batch batch, int row, StringBuilder out) {
    for (int i = 0; i < batch.width(); i++) {
      if (i > 0) {
        out.append(delimiter);
      }
      String text = ValueText.exact(batch.column(i), row, zone);
      out.append(text == null ? nullText : escaped(text));
    }
  }

  private String escaped(String text) {
    StringBuilder out = null;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      int letter = "\b\f\n\r\t\u000B".indexOf(c);
      // A reader would take a first U+FEFF for a byte order mark.
      if (letter >= 0 || c == '\\' || c == delimiter || (i == 0 && c == '\uFEFF')) {
        out = out == null ? new StringBuilder(text.substring(0, i)) : out;
        out.append('\\').append(letter >= 0 ? "bfnrtv".charAt(letter) : c);
      } else if (out != null) {
        out.append(c);
      }
    }
    return out == null ? text : out.toString();
  }
}

package io.phenixdb.executor.file.text;

import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileOptions;
import java.io.IOException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A CSV file and its dialect.
 *
 * @param leftOut for the lines of records that are no rows, what they are instead
 */
record CsvPart(SourceFile file, CsvLayout layout, SortedMap<Long, String> leftOut) {

  CsvPart(SourceFile file, CsvLayout layout) {
    this(file, layout, Collections.emptySortedMap());
  }

  /** A sentence for each record that is left out. */
  Stream<String> warnings() {
    return leftOut.entrySet().stream()
        .map(record ->
            "line "
                + record.getKey()
                + " of "
                + file.name()
                + " holds "
                + record.getValue()
                + " and is left out; set all_varchar true to read it");
  }

  /** Its records behind what stands above them. The caller closes the reader. */
  CsvReader open(FileOptions options) {
    try {
      CsvReader reader =
          new CsvReader(
              CsvFormat.text(file, options), layout.dialect(), layout.width() > 1, file.name());
      reader.skipLines(layout.skippedLines());
      if (layout.header()) {
        reader.next();
      }
      reader.leaveOut(leftOut.keySet());
      return reader;
    } catch (IOException e) {
      throw CsvFormat.unreadable(file, e);
    }
  }
}

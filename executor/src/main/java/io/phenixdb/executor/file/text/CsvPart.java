package io.phenixdb.executor.file.text;

import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileOptions;
import java.io.IOException;

/** A CSV file and its layout. */
record CsvPart(SourceFile file, CsvLayout layout) {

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

      return reader;
    } catch (IOException e) {
      throw CsvFormat.unreadable(file, e);
    }
  }
}

package io.phenixdb.executor.file.parquet;

import io.phenixdb.executor.file.FileCursor;
import io.phenixdb.executor.file.FileParts;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.storage.engine.read.ColumnRange;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * One scan of Parquet files. It divides many files among its parts, each of which opens one at a
 * time. Few files are opened at once, and their row groups are divided. Immutable.
 *
 * @param wanted the positions of the table's columns that are read
 */
@SuppressWarnings("ArrayRecordComponent")
record ParquetScan(ParquetTable table, int[] wanted, List<ColumnRange> ranges, JavaValues values) {
  ParquetScan(ParquetTable table, int[] wanted, List<ColumnRange> ranges, ZoneId zone) {
    this(table, wanted, ranges, new JavaValues(zone));
  }

  /** Reads the files from one position to another, exclusive. */
  FileCursor read(int from, int to) {
    return new ParquetCursor(IntStream.range(from, to).mapToObj(this::wholeFile).toList());
  }

  private Supplier<ParquetCursor.Piece> wholeFile(int index) {
    return () -> {
      ScannedFile file = ScannedFile.open(this, index);
      return new ParquetCursor.Piece(file, file.groups(), true);
    };
  }

  /** Divides the rows into at most so many parts. */
  FileParts split(int most) {
    int count = table.files().size();
    if (count >= most) {
      return new Parts(count, most, this::read, List.of());
    }
    List<ScannedFile> files = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        files.add(ScannedFile.open(this, i));
      }
    } catch (RuntimeException | Error e) {
      files.forEach(ScannedFile::close);
      throw e;
    }
    int groups = files.stream().mapToInt(file -> file.groups().size()).sum();
    return new Parts(groups, Math.min(groups, most), (from, to) -> read(files, from, to), files);
  }

  /** Reads the row groups of some files from one position among all of them to another. */
  private static FileCursor read(List<ScannedFile> files, int from, int to) {
    List<Supplier<ParquetCursor.Piece>> pieces = new ArrayList<>();
    int first = 0;
    for (ScannedFile file : files) {
      int size = file.groups().size();
      List<RowRun> own =
          file.groups()
              .subList(
                  Math.clamp((long) from - first, 0, size), Math.clamp((long) to - first, 0, size));
      pieces.add(() -> new ParquetCursor.Piece(file, own, false));
      first += size;
    }
    return new ParquetCursor(pieces);
  }

  @FunctionalInterface
  private interface Reading {
    FileCursor of(int from, int to);
  }

  /** Equal shares of some units, which are files or row groups. */
  private record Parts(int units, int count, Reading reading, List<ScannedFile> shared)
      implements FileParts {
    @Override
    public FileCursor open(int part) {
      return reading.of(first(part), first(part + 1));
    }

    private int first(int part) {
      return (int) ((long) part * units / count);
    }

    @Override
    public void close() {
      shared.forEach(ScannedFile::close);
    }
  }
}

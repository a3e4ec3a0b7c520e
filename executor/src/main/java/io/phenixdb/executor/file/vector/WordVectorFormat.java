package io.phenixdb.executor.file.vector;

import io.phenixdb.executor.file.Encodings;
import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.FileRows;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.RowTable;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.TextInput;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Words with their vectors, as GloVe, fastText and word2vec write them: a line has a word, then its
 * numbers, with blanks between. A first line that counts words and numbers is skipped.
 */
public final class WordVectorFormat implements FileFormat {

  @Override
  public String name() {
    return "word_vectors";
  }

  @Override
  public Set<String> endings() {
    return Set.of("vec", "glove");
  }

  @Override
  public Set<FileOption> options() {
    return Set.of(FileOption.ENCODING, FileOption.COMPRESSION);
  }

  @Override
  public ReadableFile open(List<SourceFile> files, FileRequest request) {
    SourceFile first = files.getFirst();
    int dimension;
    int characters;
    try (Rows rows = new Rows(first, request.options(), 0)) {
      if (!rows.next()) {
        throw new DatabaseException(
            SqlState.BAD_COPY_FILE_FORMAT, first.name() + " holds no words with vectors");
      }
      dimension = rows.numbers();
      characters = rows.line.length();
    }
    long bytes = files.stream().mapToLong(SourceFile::contentBytes).sum();
    return new RowTable(
        name(),
        files,
        List.of(
            new FileColumn("word", DataType.VARCHAR),
            new FileColumn("vector", DataType.vector(dimension, VectorElement.FLOAT32))),
        (double) bytes / Math.max(1, characters),
        (file, fields, zone) -> new Rows(files.get(file), request.options(), dimension));
  }

  private static final class Rows implements FileRows {
    private final SourceFile file;
    private final BufferedReader in;
    private final int dimension;
    private long number;
    private String line = "";

    Rows(SourceFile file, FileOptions options, int dimension) {
      this.file = file;
      this.dimension = dimension;
      try {
        this.in = new BufferedReader(new TextInput(file.open(options), Encodings.of(options)));
      } catch (IOException e) {
        throw SourceFile.failed("reading", file.path(), e);
      }
    }

    @Override
    public boolean next() {
      try {
        do {
          String next = in.readLine();
          if (next == null) {
            return false;
          }
          line = next.stripTrailing();
          number++;
        } while (line.isEmpty() || (number == 1 && line.matches("\\d+ \\d+")));
        return true;
      } catch (IOException e) {
        throw SourceFile.failed("reading", file.path(), e);
      }
    }

    /** How many numbers stand behind the first word. */
    int numbers() {
      int numbers = line.split("[ \\t]+").length - 1;
      if (numbers < 1) {
        throw bad("has no numbers after its word", null);
      }
      return numbers;
    }

    @Override
    public void append(int field, ColumnBuilder column) {
      // A word may hold blanks: the numbers are counted from the end.
      int end = line.length();
      float[] vector = new float[dimension];
      for (int i = dimension - 1; i >= 0; i--) {
        int blank = Math.max(line.lastIndexOf(' ', end - 1), line.lastIndexOf('\t', end - 1));
        if (blank <= 0) {
          throw bad("has fewer than " + dimension + " numbers", null);
        }
        if (field == 1) {
          vector[i] = number(line.substring(blank + 1, end));
        }
        end = blank;
      }
      if (field == 1) {
        column.appendVector(vector, 0);
      } else {
        column.appendString(line.substring(0, end));
      }
    }

    private float number(String text) {
      try {
        return Float.parseFloat(text);
      } catch (NumberFormatException e) {
        throw bad("has '" + text + "' where a number is expected", e);
      }
    }

    private DatabaseException bad(String what, @org.jspecify.annotations.Nullable Throwable cause) {
      return new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          "line " + number + " of " + file.name() + " " + what,
          cause);
    }

    @Override
    public void close() {
      file.close(in);
    }
  }
}

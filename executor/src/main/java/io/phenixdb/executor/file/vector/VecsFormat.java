package io.phenixdb.executor.file.vector;

import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.RowTable;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Set;

/**
 * The files of vector benchmarks: for each vector its dimension as an integer, then its numbers,
 * all with their low byte first. {@code fvecs} has floats, {@code bvecs} bytes, {@code ivecs}
 * integers, which are mostly ids of neighbours and so come as arrays.
 */
public final class VecsFormat implements FileFormat {
  private static final int MOST_DIMENSIONS = 1 << 20;

  private final String name;
  private final NumberLayout layout;

  private VecsFormat(String name, char kind, int bytes) {
    this.name = name;
    this.layout = new NumberLayout(kind, bytes, ByteOrder.LITTLE_ENDIAN);
  }

  /** The three of them. */
  public static List<FileFormat> all() {
    return List.of(
        new VecsFormat("fvecs", 'f', Float.BYTES),
        new VecsFormat("bvecs", 'u', Byte.BYTES),
        new VecsFormat("ivecs", 'i', Integer.BYTES));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Set<String> endings() {
    return Set.of(name);
  }

  @Override
  public Set<FileOption> options() {
    return Set.of(FileOption.COMPRESSION);
  }

  @Override
  public ReadableFile open(List<SourceFile> files, FileRequest request) {
    int dimension = dimension(files.getFirst(), request.options());
    DataType type =
        layout.kind() == 'i'
            ? DataType.array(DataType.INTEGER)
            : DataType.vector(dimension, VectorElement.FLOAT32);
    long bytes = files.stream().mapToLong(SourceFile::contentBytes).sum();
    return new RowTable(
        name,
        files,
        List.of(new FileColumn("id", DataType.BIGINT), new FileColumn("vector", type)),
        (double) bytes / (Integer.BYTES + (long) dimension * layout.bytes()),
        (file, fields, zone) ->
            new VectorRows(
                files.get(file),
                stream(files.get(file), request.options()),
                layout,
                dimension,
                VectorRows.COUNTED));
  }

  private static int dimension(SourceFile file, FileOptions options) {
    try (DataInputStream in = stream(file, options)) {
      int dimension = Integer.reverseBytes(in.readInt());
      if (dimension > 0 && dimension <= MOST_DIMENSIONS) {
        return dimension;
      }
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          file.name() + " begins with a vector of " + dimension + " components");
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT, file.name() + " holds no vector: " + e.getMessage(), e);
    }
  }

  static DataInputStream stream(SourceFile file, FileOptions options) {
    return new DataInputStream(new BufferedInputStream(file.open(options), 1 << 16));
  }
}

package io.phenixdb.executor.file.vector;

import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.RowTable;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An array that NumPy has saved: one of two dimensions as a vector a row, one of one dimension as a
 * number a row. Source: the description of the format in NumPy's reference, versions 1 to 3.
 */
public final class NpyFormat implements FileFormat {
  private static final long MAGIC = 0x934E554D5059L;
  private static final int MAGIC_BYTES = 6;
  private static final int UNSIGNED_LONG_DIGITS = 20;
  private static final int MOST_HEADER_BYTES = 1 << 16;
  private static final Pattern TYPE =
      Pattern.compile("'descr':\\s*'([<>|=])(f(?!1)|[iu])([1248])'");
  private static final Pattern ORDER = Pattern.compile("'fortran_order':\\s*(True|False)");
  private static final Pattern SHAPE =
      Pattern.compile("'shape':\\s*\\(\\s*(\\d{1,18})\\s*,\\s*(?:([1-9]\\d{0,7})\\s*,?\\s*)?\\)");

  /**
   * What stands before the numbers.
   *
   * @param columns 0 for an array of one dimension
   */
  private record Header(NumberLayout layout, long rows, int columns) {}

  @Override
  public String name() {
    return "npy";
  }

  @Override
  public Set<String> endings() {
    return Set.of("npy");
  }

  @Override
  public Set<FileOption> options() {
    return Set.of(FileOption.COMPRESSION, FileOption.TYPES);
  }

  @Override
  public ReadableFile open(List<SourceFile> files, FileRequest request) {
    long rows = 0;
    Header first = null;
    DataType type = null;
    for (SourceFile file : files) {
      Header header = header(file, request.options());
      first = first == null ? header : first;
      if (header.columns() != first.columns()) {
        throw bad(file, "has rows of another length than the file before it");
      }
      DataType own = type(header, request);
      boolean mixed = type != null && type.equals(DataType.DOUBLE) != own.equals(DataType.DOUBLE);
      type = type == null ? own : WiderTypes.of(type, own);
      if (mixed || type == null) {
        throw bad(file, "and the file before it mix integers with floating-point numbers");
      }
      rows += header.rows();
    }
    boolean single = Objects.requireNonNull(first).columns() == 0;
    return new RowTable(
        name(),
        files,
        List.of(
            new FileColumn("id", DataType.BIGINT),
            new FileColumn(single ? "value" : "vector", Objects.requireNonNull(type))),
        rows,
        (file, fields, zone) -> rows(files.get(file), request.options()));
  }

  /** The type of a file's rows. Integers of two dimensions are arrays where that is asked for. */
  private static DataType type(Header header, FileRequest request) {
    NumberLayout layout = header.layout();
    DataType integers = DataType.array(DataType.BIGINT);
    boolean asked = request.types().contains(new FileColumn("vector", integers));
    boolean possible = header.columns() > 0 && !layout.isFloating();
    if (request.options().has(FileOption.TYPES)
        && !(asked && possible && request.types().size() == 1)) {
      throw FileOptions.bad(
          FileOption.TYPES, "can only be {'vector': 'BIGINT[]'}, for integers of two dimensions");
    }
    if (header.columns() > 0) {
      return asked && possible
          ? integers
          : DataType.vector(header.columns(), VectorElement.FLOAT32);
    }
    return layout.isFloating()
        ? DataType.DOUBLE
        : layout.isUnsignedLong() ? DataType.decimal(UNSIGNED_LONG_DIGITS, 0) : DataType.BIGINT;
  }

  private static VectorRows rows(SourceFile file, FileOptions options) {
    DataInputStream in = VecsFormat.stream(file, options);
    Header header = header(file, in);
    return new VectorRows(file, in, header.layout(), Math.max(1, header.columns()), header.rows());
  }

  private static Header header(SourceFile file, FileOptions options) {
    try (DataInputStream in = VecsFormat.stream(file, options)) {
      return header(file, in);
    } catch (IOException e) {
      throw SourceFile.failed("reading", file.path(), e);
    }
  }

  private static Header header(SourceFile file, DataInputStream in) {
    String text;
    try {
      long magic = 0;
      for (int i = 0; i < MAGIC_BYTES; i++) {
        magic = magic << 8 | in.readUnsignedByte();
      }
      int version = in.readUnsignedShort() >> 8;
      int length =
          version == 1
              ? Short.toUnsignedInt(Short.reverseBytes(in.readShort()))
              : Integer.reverseBytes(in.readInt());
      if (magic != MAGIC || length < 0 || length > MOST_HEADER_BYTES) {
        throw bad(file, "is no array of NumPy");
      }
      text = new String(in.readNBytes(length), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw bad(file, "is no array of NumPy: " + e.getMessage());
    }
    Matcher type = TYPE.matcher(text);
    Matcher order = ORDER.matcher(text);
    Matcher shape = SHAPE.matcher(text);
    if (!type.find() || !order.find() || !shape.find()) {
      throw bad(
          file,
          "holds " + text.strip() + ": arrays of numbers with one or two dimensions can be read");
    }
    int columns = shape.group(2) == null ? 0 : Integer.parseInt(shape.group(2));
    if (order.group(1).equals("True") && columns > 1) {
      throw bad(file, "is in column-major order; save numpy.ascontiguousarray(a)");
    }
    return new Header(
        new NumberLayout(
            type.group(2).charAt(0),
            Integer.parseInt(type.group(3)),
            type.group(1).equals(">") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN),
        Long.parseLong(shape.group(1)),
        columns);
  }

  private static DatabaseException bad(SourceFile file, String what) {
    return new DatabaseException(SqlState.BAD_COPY_FILE_FORMAT, file.name() + " " + what);
  }
}

package io.phenixdb.executor.file.parquet;

import dev.hardwood.HardwoodContext;
import dev.hardwood.metadata.ColumnChunk;
import dev.hardwood.metadata.CompressionCodec;
import dev.hardwood.metadata.FileMetaData;
import dev.hardwood.metadata.RowGroup;
import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import dev.hardwood.schema.ColumnProjection;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.file.page.ChunkReader;
import io.phenixdb.executor.file.page.CopyingInputFile;
import io.phenixdb.executor.file.page.PageChain;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.kernel.VectorModule;
import io.phenixdb.storage.runtime.library.OptionalLibrary;
import io.phenixdb.storage.runtime.memory.JdkModules;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** An open Parquet file with a valid footer. Thread-safe. */
final class ParquetFile implements Closeable {
  /** PAR1, with which a file begins. */
  private static final int MARK_BYTES = 4;

  /** The metadata's length, and PAR1 again. */
  private static final int END_BYTES = 8;

  private final CopyingInputFile input;
  private final HardwoodContext context;
  private final ParquetFileReader library;
  private boolean pagesChecked;

  private ParquetFile(CopyingInputFile input, HardwoodContext context, ParquetFileReader library) {
    this.input = input;
    this.context = context;
    this.library = library;
  }

  /** Opens a file; 22P04 if its footer contradicts itself. */
  static ParquetFile open(SourceFile source) throws IOException {
    if (!JdkModules.HAS_FLIGHT_RECORDER) { // The library's events extend its classes.
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "reading a Parquet file needs the module jdk.jfr; add it to this Java runtime");
    }
    boolean unusedSimd = VectorModule.load(); // the library uses it if it is there by now
    CopyingInputFile input = new CopyingInputFile(source);
    Closeable opened = input;
    try {
      // The executor's threads share the work, so the library gets none of its own.
      HardwoodContext context = HardwoodContext.create(0);
      ParquetFile file = new ParquetFile(input, context, ParquetFileReader.open(input, context));
      opened = file;
      file.checkFooter();
      return file;
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  private void checkFooter() throws IOException {
    FileMetaData metadata = metadata();
    for (RowGroup group : metadata.rowGroups()) {
      for (ColumnChunk column : group.columns()) {
        requireLibrary(column.metaData().codec());
        if (group.numRows() < 0 || group.numRows() > column.metaData().numValues()) {
          throw miscounted("a row group", group.numRows());
        }
      }
    }
    // An early writer for Rust left the total at zero.
    boolean countsDiffer = metadata.numRows() != 0 && metadata.numRows() != rows();
    if (countsDiffer || (metadata.rowGroups().isEmpty() && holdsData())) {
      throw miscounted("it", metadata.numRows());
    }
  }

  private static DatabaseException miscounted(String what, long rows) {
    return new DatabaseException(
        SqlState.BAD_COPY_FILE_FORMAT,
        "the Parquet file is damaged: " + what + " claims " + rows + " rows and has others");
  }

  private static void requireLibrary(CompressionCodec codec) {
    if (codec == CompressionCodec.BROTLI) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the Parquet file is compressed with Brotli, which is not read; write it with Zstandard");
    } else if (codec == CompressionCodec.SNAPPY) {
      OptionalLibrary.SNAPPY.require("a Parquet file that is compressed with Snappy");
    } else if (codec == CompressionCodec.LZ4 || codec == CompressionCodec.LZ4_RAW) {
      OptionalLibrary.LZ4.require("a Parquet file that is compressed with LZ4");
    }
  }

  /** Whether there is anything between the mark at the beginning and the metadata at the end. */
  private boolean holdsData() throws IOException {
    ByteBuffer end = input.readRange(input.length() - END_BYTES, END_BYTES);
    int metadataBytes = end.order(ByteOrder.LITTLE_ENDIAN).getInt(end.position());
    return input.length() > MARK_BYTES + metadataBytes + END_BYTES;
  }

  FileMetaData metadata() {
    return library.getFileMetaData();
  }

  /** The top-level fields. */
  List<SchemaNode> fields() {
    return library.getFileSchema().getRootNode().children();
  }

  /** The rows of all row groups. */
  long rows() {
    return metadata().rowGroups().stream().mapToLong(RowGroup::numRows).sum();
  }

  /** A reader of a flat field in a run of rows. */
  ChunkReader chunks(SchemaNode.PrimitiveNode field, RowRun run) {
    return new ChunkReader(input, field, run.groups());
  }

  /**
   * The library's reader of a run of rows. It trusts the page headers, so all are checked first.
   */
  synchronized RowReader rowReader(ColumnProjection projection, RowRun run) throws IOException {
    if (!pagesChecked) {
      for (RowGroup group : metadata().rowGroups()) {
        for (ColumnChunk chunk : group.columns()) {
          PageChain.check(input, chunk);
        }
      }
      pagesChecked = true;
    }
    return library
        .buildRowReader()
        .projection(projection)
        .skip(run.start())
        .head(run.end() - run.start())
        .build();
  }

  @Override
  public void close() throws IOException {
    try (HardwoodContext _ = context) {
      library.close();
    }
  }
}

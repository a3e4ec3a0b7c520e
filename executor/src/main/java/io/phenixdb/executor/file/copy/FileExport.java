package io.phenixdb.executor.file.copy;

import com.github.luben.zstd.ZstdOutputStream;
import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.FileNames;
import io.phenixdb.executor.file.RowWriter;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** COPY TO: writes the rows of a query to a file. Thread-safe. */
public final class FileExport {
  private final PlanRunner runner;

  /** An export that runs its query with a runner. */
  public FileExport(PlanRunner runner) {
    this.runner = runner;
  }

  /**
   * Runs the statement in the context's transaction.
   *
   * @return rows written
   */
  public long run(Command.CopyTo copy, @Nullable Object[] parameters, CommandContext context) {
    Path path = FileNames.path(copy.file());
    FileFormat format = FileFormats.ofCopy(copy.format(), new SourceFile(path));
    String compression = compression(path, copy.options());
    return CopyFiles.write(
        path,
        out -> {
          // A stream that compresses is closed for its end; what is below it stays open.
          OutputStream compressed = compressed(compression, new Unclosed(out));
          long rows = writeAll(copy, format, compressed, parameters, context);
          compressed.close();
          return rows;
        });
  }

  /** The compression that the option names, or else the file's extension. */
  private static String compression(Path path, FileOptions options) {
    String given = options.text(FileOption.COMPRESSION);
    if (given != null && !given.equalsIgnoreCase("auto")) {
      return given.toLowerCase(Locale.ROOT);
    }
    String name = path.toString().toLowerCase(Locale.ROOT);
    return name.endsWith(".gz") ? "gzip" : name.endsWith(".zst") ? "zstd" : "none";
  }

  private static OutputStream compressed(String compression, OutputStream out) throws IOException {
    return switch (compression) {
      case "gzip" -> new GZIPOutputStream(out);
      case "zstd" -> new ZstdOutputStream(out);
      case "none" -> out;
      default ->
          throw FileOptions.bad(
              FileOption.COMPRESSION, "must be gzip, zstd or none, not '" + compression + "'");
    };
  }

  private long writeAll(
      Command.CopyTo copy,
      FileFormat format,
      OutputStream out,
      @Nullable Object[] parameters,
      CommandContext context)
      throws IOException {
    ExecutionContext execution = context.execution(parameters, null);
    List<FileColumn> columns =
        copy.query().columns().stream()
            .map(column -> new FileColumn(column.label(), column.type()))
            .toList();
    RowWriter writer = format.writer(out, columns, copy.options(), execution.zone());
    long rows = 0;
    try (BatchCursor cursor = runner.open(copy.query().plan(), execution)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        context.activity().cancellation().check();
        writer.write(batch);
        rows += batch.size();
        context.activity().tell(rows, -1);
      }
    }
    writer.finish();
    return rows;
  }

  private static final class Unclosed extends java.io.FilterOutputStream {
    Unclosed(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
    }

    @Override
    public void close() throws IOException {
      flush();
    }
  }
}

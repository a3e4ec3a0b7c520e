package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.Encodings;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.file.text.CsvBatches;
import io.phenixdb.executor.file.text.CsvDialect;
import io.phenixdb.executor.file.text.CsvReader;
import io.phenixdb.executor.file.text.FieldValues;
import io.phenixdb.executor.file.text.OnError;
import io.phenixdb.executor.file.text.RecordBatchSource;
import io.phenixdb.executor.file.text.RecordBatches;
import io.phenixdb.executor.file.text.RecordReader;
import io.phenixdb.executor.file.text.RecordRules;
import io.phenixdb.executor.file.text.SkippedRecords;
import io.phenixdb.executor.file.text.TabFormat;
import io.phenixdb.executor.file.text.TabReader;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.parser.text.PostgresEncoding;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.TextInput;
import io.phenixdb.storage.runtime.file.TextInput.UnreadableTextException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Inserts the records of texts, CSV or tabbed. Used for one statement. */
final class TextImport {
  private final Function<List<Integer>, BatchInserter> inserters;
  private final Command.CopyFrom copy;
  private final FileOptions options;
  private final boolean tabbed;
  private final CommandContext context;
  private final @Nullable SkippedRecords skipped;
  private long inserted;

  TextImport(
      Function<List<Integer>, BatchInserter> inserters,
      Command.CopyFrom copy,
      boolean tabbed,
      CommandContext context) {
    this.inserters = inserters;
    this.copy = copy;
    this.options = copy.options();
    this.tabbed = tabbed;
    this.context = context;
    this.skipped = OnError.skips(options.text(FileOption.ON_ERROR)) ? new SkippedRecords() : null;
  }

  /** Inserts the records of files. */
  Outcome run(List<SourceFile> files) {
    for (SourceFile file : files) {
      try (SeekableByteChannel channel = file.channel();
          Reader text = new TextInput(file.content(channel, options), Encodings.of(options))) {
        insertAll(text, file.name(), channel);
      } catch (UnreadableTextException e) {
        throw new DatabaseException(
            SqlState.BAD_COPY_FILE_FORMAT, file.name() + ": " + e.getMessage(), e);
      } catch (IOException e) {
        throw SourceFile.failed("reading", file.path(), e);
      }
    }
    return outcome();
  }

  /** Inserts the records of a text that came with the statement. */
  Outcome run(String data) {
    try {
      insertAll(new StringReader(data), "the data", null);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e); // no file, no such error
    }
    return outcome();
  }

  /**
   * Inserts the records of a text that a client sends, in its encoding unless an option names one.
   */
  Outcome run(InputStream data) {
    Charset client =
        PostgresEncoding.valueOf(context.session().option(SettingDefinition.CLIENT_ENCODING))
            .charset();
    boolean told = options.has(FileOption.ENCODING) || client.equals(StandardCharsets.UTF_8);
    try (Reader text = new TextInput(data, told ? Encodings.of(options) : client)) {
      insertAll(text, "the data", null);
    } catch (UnreadableTextException e) {
      throw new DatabaseException(SqlState.BAD_COPY_FILE_FORMAT, "the data: " + e.getMessage(), e);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
    return outcome();
  }

  private Outcome outcome() {
    return new Outcome(inserted, List.of(), skipped == null ? List.of() : skipped.warnings());
  }

  private void insertAll(Reader source, String name, @Nullable SeekableByteChannel channel)
      throws IOException {
    BufferedReader text = new BufferedReader(source, HeaderLine.MOST_CHARACTERS);
    RecordReader records = open(text, name);
    FieldPlaces places = FieldPlaces.of(records, copy, tabbed, name);
    BatchInserter inserter = inserters.apply(places.columns());
    ExecutionContext execution = context.execution(new @Nullable Object[0], null);
    List<FieldValues> fields = places.values(inserter.types(), execution.datetimeInput());
    RecordRules rules =
        new RecordRules(
            name, places.width(), options.flag(FileOption.NULL_PADDING, false), emptyRecords());
    RecordBatchSource batches =
        records instanceof CsvReader csv
            ? new CsvBatches(csv, rules, fields, skipped, execution)
            : new RecordBatches(records, rules, fields, skipped);
    long read = 0;
    for (Batch batch = batches.next(); batch != null; batch = batches.next()) {
      context.activity().cancellation().check();
      inserter.insert(batch, row -> "line " + batches.line(row) + " of " + name);
      read += batch.size();
      context.activity().tell(inserted + read, estimatedTotal(inserted + read, channel));
    }
    inserted += inserter.inserted();
    context.activity().tell(inserted, inserted);
  }

  /** Only CSV with a header is likely to come from a spreadsheet. */
  private RecordRules.EmptyRecords emptyRecords() {
    return RecordRules.EmptyRecords.of(
        options,
        !tabbed && options.wantsHeader()
            ? RecordRules.EmptyRecords.REFUSED_AT_END
            : RecordRules.EmptyRecords.KEPT);
  }

  private RecordReader open(BufferedReader text, String name) throws IOException {
    long skippedLines = options.number(FileOption.SKIP, 0);
    if (tabbed) {
      TabReader reader =
          new TabReader(text, TabFormat.delimiter(options), TabFormat.nullText(options), name);
      reader.skipLines(skippedLines);
      return reader;
    }
    CsvDialect dialect =
        copy.columns().size() > 1 ? HeaderLine.dialect(text, copy, name) : CsvDialect.of(options);
    CsvReader reader = new CsvReader(text, dialect, copy.columns().size() > 1, name);
    if (copy.file() == null) {
      reader.endAtMarker();
    }
    reader.skipLines(skippedLines);
    return reader;
  }

  private static long estimatedTotal(long rows, @Nullable SeekableByteChannel channel)
      throws IOException {
    return channel == null || channel.position() == 0
        ? -1
        : Math.max(rows, (long) (rows * ((double) channel.size() / channel.position())));
  }
}

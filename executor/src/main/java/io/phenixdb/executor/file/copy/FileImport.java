package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.FileCursor;
import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.FileNames;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.file.text.CsvFormat;
import io.phenixdb.executor.file.text.TabFormat;
import io.phenixdb.executor.operator.CommandScope;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.CopySource;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * COPY FROM: inserts the rows of files, all or none. Records of a text go to the columns by their
 * order or a header, the columns of other files by their names. Thread-safe.
 */
public final class FileImport {
  private final PlanRunner runner;

  /** An import that runs its INSERT with a runner. */
  public FileImport(PlanRunner runner) {
    this.runner = runner;
  }

  /** Runs the statement in the context's transaction; gives the rows inserted. */
  public Outcome run(Command.CopyFrom copy, CommandContext context) {
    try (Triggers triggers =
        context.execution(new @Nullable Object[0], null).routines().triggers()) {
      Triggers.Change change =
          new Triggers.Change(
              copy.table(), TriggerDefinition.Event.INSERT, List.of(), copy.partitionId());
      int start = CommandScope.startOf(context.transaction());
      triggers.begin(change);
      Outcome outcome =
          load(
              copy,
              context,
              columns -> new BatchInserter(runner, copy, columns, context, triggers, start));
      triggers.end(change);
      triggers.finish();
      return outcome;
    }
  }

  private Outcome load(
      Command.CopyFrom copy,
      CommandContext context,
      Function<List<Integer>, BatchInserter> inserters) {
    String data = copy.data();
    if (data != null) {
      FileFormat format = FileFormats.named(copy.format().isEmpty() ? "text" : copy.format());
      return text(copy, format, context, inserters).run(data);
    }
    String file = copy.file();
    if (file == null) {
      return sent(copy, context, inserters);
    }
    List<SourceFile> files = FileNames.find(List.of(file));
    FileFormat format = FileFormats.ofCopy(copy.format(), files.getFirst());
    return format instanceof CsvFormat || format instanceof TabFormat
        ? text(copy, format, context, inserters).run(files)
        : Outcome.count(table(copy, format, files, context, inserters));
  }

  /** Inserts rows that the client sends as the statement runs. */
  private Outcome sent(
      Command.CopyFrom copy,
      CommandContext context,
      Function<List<Integer>, BatchInserter> inserters) {
    CopySource source = context.copySource();
    if (source == null) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR,
          "COPY FROM STDIN has no rows",
          0,
          0,
          "they follow in the same text: COPY t FROM STDIN; then a line a row, then a line \\.",
          null);
    }
    if (copy.format().equalsIgnoreCase(PhysicalPlan.Records.BINARY)) {
      copy.options().requireOnly(Set.of(), "binary data");
      BatchInserter inserter = inserters.apply(copy.columns());
      return Outcome.count(
          insert(source.binary(inserter.types()), inserter, "the data", -1, context));
    }
    FileFormat format = FileFormats.named(copy.format().isEmpty() ? "text" : copy.format());
    return text(copy, format, context, inserters).run(source.text(copy.columns().size()));
  }

  /** Inserts all rows; {@code total} is their number, or negative when unknown. */
  private static long insert(
      BatchCursor rows, BatchInserter inserter, String name, long total, CommandContext context) {
    long read = 0;
    try (rows) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        long before = read;
        context.activity().cancellation().check();
        inserter.insert(batch, row -> place(rows, row, before, name));
        read += batch.size();
        context.activity().tell(read, total < 0 ? total : Math.max(read, total));
      }
    }
    return inserter.inserted();
  }

  /** Where a row of the last batch stands: by its line, if it comes from a file that has lines. */
  private static String place(BatchCursor rows, int row, long rowsBefore, String name) {
    return rows instanceof FileCursor file && file.line(row) > 0
        ? "line " + file.line(row) + " of " + file.file().name()
        : "row " + (rowsBefore + row + 1) + " of " + name;
  }

  private TextImport text(
      Command.CopyFrom copy,
      FileFormat format,
      CommandContext context,
      Function<List<Integer>, BatchInserter> inserters) {
    if (!(format instanceof CsvFormat || format instanceof TabFormat)) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED, "rows after COPY FROM STDIN must be csv or text");
    }
    requireOptions(copy, format);
    return new TextImport(inserters, copy, format instanceof TabFormat, context);
  }

  private long table(
      Command.CopyFrom copy,
      FileFormat format,
      List<SourceFile> files,
      CommandContext context,
      Function<List<Integer>, BatchInserter> inserters) {
    requireOptions(copy, format);
    List<Integer> columns = copy.columns();
    BatchInserter inserter = inserters.apply(columns);
    ReadableFile file = open(copy, format, files, inserter.types());
    List<String> written = file.columns().stream().map(FileColumn::name).toList();
    if (!copy.listed()) {
      requireLoaded(written, copy);
      List<Integer> required = FieldPlaces.withoutIdentities(copy);
      columns =
          columns.stream()
              .filter(i -> required.contains(i) || has(written, name(copy, i)))
              .toList();
      inserter = columns.equals(copy.columns()) ? inserter : inserters.apply(columns);
    }
    int[] fields = columns.stream().mapToInt(i -> place(name(copy, i), file)).toArray();
    BatchCursor rows = file.read(fields, context.execution(new Object[0], null).zone());
    return insert(rows, inserter, String.valueOf(copy.file()), (long) file.rows(), context);
  }

  /** The table gives names and types, so the options that find them for a query do not apply. */
  private static void requireOptions(Command.CopyFrom copy, FileFormat format) {
    Set<FileOption> known = EnumSet.noneOf(FileOption.class);
    known.addAll(format.options());
    known.removeAll(
        EnumSet.of(FileOption.COLUMNS, FileOption.TYPES, FileOption.NAMES, FileOption.ALL_VARCHAR));
    if (format instanceof CsvFormat) {
      known.removeAll(EnumSet.of(FileOption.SAMPLE_SIZE, FileOption.UNION_BY_NAME));
    }
    if (copy.file() == null) {
      known.remove(FileOption.COMPRESSION);
    }
    copy.options().requireOnly(known, "COPY from a " + format.name() + " file");
  }

  private static ReadableFile open(
      Command.CopyFrom copy, FileFormat format, List<SourceFile> files, List<DataType> types) {
    List<FileColumn> wanted = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      wanted.add(new FileColumn(name(copy, copy.columns().get(i)), types.get(i)));
    }
    ReadableFile table =
        format.open(
            files,
            new FileRequest(
                List.of(Objects.requireNonNull(copy.file())),
                copy.format(),
                copy.options(),
                wanted));
    List<PathColumns.Column> keys = new ArrayList<>();
    for (PathColumns.Column key : HivePartitions.columns(files, table, copy.options())) {
      wanted.stream()
          .filter(column -> column.name().equalsIgnoreCase(key.column().name()))
          .forEach(column -> keys.add(new PathColumns.Column(column, key.text())));
    }
    return PathColumns.add(table, keys);
  }

  private static String name(Command.CopyFrom copy, int ordinal) {
    return copy.table().columns().get(ordinal).name();
  }

  private static boolean has(List<String> names, String name) {
    return names.stream().anyMatch(name::equalsIgnoreCase);
  }

  /** Without a column list, each column of the file must be one of the table. */
  private static void requireLoaded(List<String> written, Command.CopyFrom copy) {
    List<String> known = copy.table().columns().stream().map(ColumnDefinition::name).toList();
    for (String name : written) {
      if (!has(known, name)) {
        throw new DatabaseException(
            SqlState.BAD_COPY_FILE_FORMAT,
            "the file has a column \""
                + name
                + "\" that the table lacks; to load only some columns, list them, as in COPY t (a, b) FROM ...");
      }
    }
  }

  private static int place(String name, ReadableFile file) {
    List<FileColumn> columns = file.columns();
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).name().equalsIgnoreCase(name)) {
        return i;
      }
    }
    throw new DatabaseException(
        SqlState.BAD_COPY_FILE_FORMAT,
        "the file has no column \""
            + name
            + "\"; it has "
            + String.join(", ", columns.stream().map(FileColumn::name).toList())
            + "; name the columns to fill, as in COPY t (a, b) FROM ...");
  }
}

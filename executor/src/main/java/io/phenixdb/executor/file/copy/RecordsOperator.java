package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.Encodings;
import io.phenixdb.executor.file.RecordText;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** COPY TO STDOUT: each row as the text that a file would have for it. */
public record RecordsOperator(PhysicalPlan.Records plan, Operator input) implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    requirePlainText(plan.options());
    List<FileColumn> columns = new ArrayList<>();
    for (int i = 0; i < plan.names().size(); i++) {
      columns.add(new FileColumn(plan.names().get(i), plan.input().columns().get(i).type()));
    }
    RecordText records =
        FileFormats.named(plan.format()).records(columns, plan.options(), context.zone());
    boolean postgres = !plan.format().equals("json");
    return new Cursor(records, postgres ? new PostgresTexts(input, context) : input.open(context));
  }

  /** The records are strings, which the connection encodes. */
  private static void requirePlainText(FileOptions options) {
    Charset charset = Encodings.of(options);
    if (options.has(FileOption.COMPRESSION)
        || (charset != null && !charset.equals(StandardCharsets.UTF_8))) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "COPY TO STDOUT has no compression and no encoding of its own; set client_encoding, or write to a file");
    }
  }

  /** Rows whose values are texts already where PostgreSQL's clients expect other ones than ours. */
  private static final class PostgresTexts implements BatchCursor {
    private final BatchCursor rows;
    private final TextOutput datetimes;

    PostgresTexts(Operator input, ExecutionContext context) {
      this.rows = input.open(context);
      this.datetimes = context.textOutput();
    }

    @Override
    public @Nullable Batch next() {
      Batch batch = rows.next();
      if (batch == null) {
        return null;
      }
      List<ColumnVector> columns = new ArrayList<>();
      for (int i = 0; i < batch.width(); i++) {
        ColumnVector column = batch.column(i);
        columns.add(
            ValueText.differsFromStandard(column.type(), datetimes)
                ? texts(column, batch.size(), datetimes)
                : column);
      }
      return Batch.of(batch.size(), columns);
    }

    private static ColumnVector texts(ColumnVector column, int size, TextOutput datetimes) {
      ColumnBuilder texts = new ColumnBuilder(DataType.VARCHAR, size);
      for (int row = 0; row < size; row++) {
        texts.appendStringOrNull(ValueText.of(column, row, datetimes));
      }
      return texts.build();
    }

    @Override
    public void close() {
      rows.close();
    }
  }

  private static final class Cursor implements BatchCursor {
    private final RecordText records;
    private final BatchCursor rows;
    private @Nullable String header;

    Cursor(RecordText records, BatchCursor rows) {
      this.records = records;
      this.rows = rows;
      this.header = records.header();
    }

    @Override
    public @Nullable Batch next() {
      Batch batch = rows.next();
      if (batch == null && header == null) {
        return null;
      }
      ColumnBuilder lines = new ColumnBuilder(DataType.VARCHAR, Batch.TARGET_ROWS);
      if (header != null) {
        lines.appendString(header);
        header = null;
      }
      StringBuilder text = new StringBuilder();
      for (int row = 0; batch != null && row < batch.size(); row++) {
        text.setLength(0);
        records.append(batch, row, text);
        lines.appendString(text.toString());
      }
      return Batch.of(lines.size(), lines.build());
    }

    @Override
    public void close() {
      rows.close();
    }
  }
}

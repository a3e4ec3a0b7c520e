package io.phenixdb.executor.file.parquet;

import io.phenixdb.executor.file.RowWriter;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.StandardTypes;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;

/** Writes a Parquet file in which NUMERIC is a decimal and every other extended type is text. */
final class StandardRowWriter implements RowWriter {
  private final RowWriter file;
  private final ZoneId zone;

  StandardRowWriter(OutputStream out, List<FileColumn> columns, ZoneId zone) throws IOException {
    this.file =
        new ParquetWriter(
            out,
            columns.stream()
                .map(column ->
                    new FileColumn(
                        column.name(),
                        isInterval(column.type())
                            ? DataType.VARCHAR
                            : StandardTypes.of(column.type())))
                .toList());
    this.zone = zone;
  }

  private static boolean isInterval(DataType type) {
    return type.parts().anyMatch(part -> part.is(ExtendedKind.INTERVAL));
  }

  @Override
  public void write(Batch batch) throws IOException {
    ColumnVector[] columns = new ColumnVector[batch.width()];
    for (int i = 0; i < columns.length; i++) {
      ColumnVector column = batch.column(i);
      columns[i] = isInterval(column.type()) ? texts(column) : StandardTypes.exactly(column, zone);
    }
    file.write(Batch.of(batch.size(), columns));
  }

  private ColumnVector texts(ColumnVector column) {
    ColumnBuilder texts = new ColumnBuilder(DataType.VARCHAR, column.size());
    for (int row = 0; row < column.size(); row++) {
      String text = ValueText.exact(column, row, zone);
      BoxedValues.append(texts, text == null ? null : text.getBytes(StandardCharsets.UTF_8));
    }
    return texts.build();
  }

  @Override
  public void finish() throws IOException {
    file.finish();
  }
}

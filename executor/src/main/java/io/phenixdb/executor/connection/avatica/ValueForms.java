package io.phenixdb.executor.connection.avatica;

import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;

/** The forms in which a connection's driver gets types and values. */
interface ValueForms {
  ColumnType parameter(DataType type);

  ResultColumns columns(String catalog, List<ResultColumn> columns);

  /** Whether the driver needs the values of a type in another form. */
  boolean converts(DataType type);

  /** A column whose type needs a conversion, in the driver's form. */
  ColumnVector convert(ColumnVector column);

  default Batch convert(Batch batch) {
    ColumnVector[] columns = new ColumnVector[batch.width()];
    for (int i = 0; i < columns.length; i++) {
      ColumnVector column = batch.column(i);
      columns[i] = converts(column.type()) ? convert(column) : column;
    }
    return Batch.of(batch.size(), columns);
  }
}

package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.server.postgres.type.ValueForm;
import io.phenixdb.server.postgres.type.WireType;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;

/** Writes the rows of one result in the forms that the client has asked for. */
final class ResultWriter implements RowWriter {
  private final ServerOutput out;
  private final ValueForm[] forms;

  ResultWriter(
      ServerOutput out, List<ResultColumn> columns, ResultFormats formats, TextOutput datetimes) {
    this.out = out;
    this.forms = new ValueForm[columns.size()];
    for (int i = 0; i < forms.length; i++) {
      forms[i] = form(columns.get(i), formats.binary(i), datetimes);
    }
  }

  private static ValueForm form(ResultColumn column, boolean binary, TextOutput datetimes) {
    PostgresType own = binary ? ColumnOrigin.ownType(column) : null;
    boolean number = own == PostgresType.OID || own == PostgresType.XID;
    ValueForm oid = (out, values, row) -> out.int32((int) ((LongColumn) values).get(row));
    DataType element = column.type().component();
    if (binary && element != null && column.enumerationId() != 0) {
      return ValueForm.ofArrays(
          (int) ObjectIds.of(column.enumerationId()),
          ValueForm.of(DataType.VARCHAR, true, datetimes));
    }
    if (own != null && element != null) {
      return ValueForm.ofArrays(
          (int) own.oid(), number ? oid : ValueForm.of(element, true, datetimes));
    }
    if (own == PostgresType.CHAR) {
      return ResultWriter::letter;
    }
    if (own == PostgresType.INT2VECTOR) {
      return ResultWriter::int2vector;
    }
    return number ? oid : ValueForm.of(column.type(), binary, datetimes);
  }

  /** The binary form of {@code "char"} always has one byte, which is 0 for the empty text. */
  private static void letter(ServerOutput out, ColumnVector values, int row) {
    String text = ((BytesColumn) values).string(row);
    out.int8(text.isEmpty() ? 0 : text.charAt(0));
  }

  /** The binary form of an int2vector, given as text: an array whose first element is at 0. */
  private static void int2vector(ServerOutput out, ColumnVector values, int row) {
    String text = ((BytesColumn) values).string(row);
    String[] numbers = text.isEmpty() ? new String[0] : text.split(" ", -1);
    out.int32(1).int32(0).int32((int) PostgresType.INT2.oid()).int32(numbers.length).int32(0);
    for (String number : numbers) {
      out.int32(Short.BYTES).int16(Short.parseShort(number));
    }
  }

  /** The type that a column is described with. Labels travel as texts, in both forms. */
  static int oid(ResultColumn column) {
    if (column.isVoid()) {
      return (int) PostgresType.VOID.oid();
    }
    if (column.enumerationId() == 0) {
      return WireType.oid(column.type());
    }
    long oid = ObjectIds.of(column.enumerationId());
    return (int) (column.type().component() == null ? oid : ObjectIds.arrayOf(oid));
  }

  /**
   * Tells the columns of a result.
   *
   * @param catalog where the tables are that they come from
   */
  static void describe(
      ServerOutput out, List<ResultColumn> columns, ResultFormats formats, Catalog catalog) {
    out.begin('T').int16(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      DataType type = columns.get(i).type();
      ColumnOrigin origin = ColumnOrigin.of(columns.get(i), catalog);
      PostgresType own = origin.type();
      boolean array = type.component() != null;
      out.string(columns.get(i).label())
          .int32((int) origin.tableOid())
          .int16(origin.number())
          .int32(own == null ? oid(columns.get(i)) : (int) (array ? own.arrayOid() : own.oid()))
          .int16(own == null || array ? WireType.lengthBytes(type) : own.lengthBytes())
          .int32(columns.get(i).modifier())
          .int16(formats.binary(i) ? 1 : 0);
    }
    out.end();
  }

  @Override
  public void begin() {
    // The client knows the columns from another message.
  }

  @Override
  public void end() {
    // The statement's tag tells that there are no more.
  }

  @Override
  public void rows(Batch batch, int from, int to) {
    ColumnVector[] columns = new ColumnVector[forms.length];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = batch.column(i);
    }
    for (int row = from; row < to; row++) {
      row(columns, row);
    }
  }

  /** Writes one row. */
  void row(ColumnVector[] columns, int row) {
    out.begin('D').int16(forms.length);
    try {
      for (int i = 0; i < forms.length; i++) {
        forms[i].writeValue(out, columns[i], row);
      }
    } catch (DatabaseException e) {
      out.abandon();
      throw e;
    }
    out.end();
  }
}

package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the results of one routine call. Confined to that call. */
final class Results implements AutoCloseable {
  private static final int BYTES_PER_VALUE = 32;

  private final DeclaredType type;
  private final DeclaredType.Row wanted;
  private final List<Supplier<Value>> outputs;
  private final Statements statements;
  private final List<Row> rows = new ArrayList<>();
  private final Buffer memory;

  /**
   * No rows yet.
   *
   * @param outputs the output parameters, or empty
   */
  Results(DeclaredType type, List<Supplier<Value>> outputs, Statements statements) {
    this.type = type;
    this.wanted =
        switch (type) {
          case DeclaredType.Scalar scalar ->
              new DeclaredType.Row(List.of(new DeclaredType.Field("value", scalar.type())));
          case DeclaredType.Row fields -> fields;
        };
    this.outputs = outputs;
    this.statements = statements;
    this.memory = new Buffer(statements.context().memory());
  }

  DeclaredType type() {
    return type;
  }

  /** Whether it can hold the name of a cursor. */
  boolean hasCursors() {
    Stream<DataType> types =
        switch (type) {
          case DeclaredType.Scalar scalar -> Stream.of(scalar.type());
          case DeclaredType.Row row -> row.fields().stream().map(DeclaredType.Field::type);
        };
    return types.flatMap(DataType::parts).anyMatch(DataType.REFCURSOR::equals);
  }

  boolean hasOutputs() {
    return !outputs.isEmpty();
  }

  /** The rows so far, in the declared types. */
  List<Row> rows() {
    return rows;
  }

  /** Adds the current values of the output parameters. */
  void addOutputs() {
    keep(
        new Row(
            (DeclaredType.Row) type,
            outputs.stream().map(output -> output.get().boxed()).toArray()));
  }

  /** Adds a result of a scalar type. */
  void add(Value value) {
    DataType scalar = wanted.fields().getFirst().type();
    keep(new Row(wanted, new @Nullable Object[] {value.as(scalar, statements.context())}));
  }

  /** Adds a row that {@link Row#fitted fits} the result. */
  void add(Row given, boolean exactly) {
    Row row =
        type instanceof DeclaredType.Row fields && !fields.fields().isEmpty()
            ? given.unpacked(fields)
            : given;
    if (wanted.fields().isEmpty() || row.type().equals(wanted)) {
      keep(row);
      return;
    }
    keep(
        row.values() == null
            ? new Row(wanted, null)
            : row.fitted(wanted, exactly, statements.context()));
  }

  private void keep(Row row) {
    long bytes = 0;
    for (int i = 0; i < row.width(); i++) {
      bytes +=
          BYTES_PER_VALUE
              + switch (row.get(i).boxed()) {
                case byte[] text -> text.length;
                case float[] vector -> (long) Float.BYTES * vector.length;
                case Object[] array -> (long) BYTES_PER_VALUE * array.length;
                case null, default -> 0;
              };
    }
    memory.add(bytes);
    rows.add(row);
  }

  @Override
  public void close() {
    memory.close();
  }
}

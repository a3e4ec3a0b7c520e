package io.phenixdb.planner.rewrite.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.type.TableRowType;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The type of a variable, a parameter or a result of a routine. Immutable. */
public sealed interface DeclaredType {
  /** An array of this type, or this type if it is one. */
  default DeclaredType asArray() {
    return switch (this) {
      case Scalar scalar ->
          scalar.type().kind() == TypeKind.ARRAY ? this : new Scalar(DataType.array(scalar.type()));
      case Row row when row.fields().isEmpty() ->
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "a variable cannot be an array of type record; name a composite type");
      case Row row -> new Scalar(DataType.array(DataType.of(row.asValue())));
    };
  }

  /**
   * The type of one value.
   *
   * @param reference the declared type if it is {@code regclass} or one of its kin, whose values
   *     are held as names
   */
  record Scalar(DataType type, @Nullable PostgresType reference) implements DeclaredType {
    public Scalar(DataType type) {
      this(type, null);
    }
  }

  /**
   * The type of a row. A record has no fields until a row is assigned to it.
   *
   * @param named the composite type or the table that it is a row of, or null
   */
  record Row(List<Field> fields, @Nullable RowType named) implements DeclaredType {
    /** The type {@code record}. */
    public static final Row RECORD = new Row(List.of());

    public Row {
      fields = List.copyOf(fields);
    }

    public Row(List<Field> fields) {
      this(fields, null);
    }

    /** The fields of a row value. */
    public static Row of(RowType type) {
      return new Row(
          type.fields().stream()
              .map(field -> Field.of(field.name(), field.type(), type.id() == 0))
              .toList(),
          type.id() == 0 ? null : type);
    }

    /** The type of such a row as one value. */
    public RowType asValue() {
      return named != null
          ? named
          : RowType.of(
              fields.stream().map(field -> new RowType.Field(field.name(), field.type())).toList());
    }

    /** The rows of a table, without its hidden columns. */
    public static Row of(TableDefinition table) {
      return of(requireNonNull(TableRowType.of(table).row()));
    }

    /** The rows of a result. */
    public static Row of(List<PlannedStatement.ResultColumn> columns) {
      return new Row(
          columns.stream()
              .map(column -> Field.of(column.label(), column.type(), column.computed()))
              .toList());
    }

    /** The same with NUMERIC for each computed DECIMAL, whose scale no one has declared. */
    public Row unconstrained() {
      return new Row(
          fields.stream()
              .map(field ->
                  field.computed() && field.type().kind() == TypeKind.DECIMAL
                      ? new Field(field.name(), DataType.NUMERIC)
                      : field)
              .toList(),
          named);
    }

    /** The same as the columns of a result. */
    public List<PlannedStatement.ResultColumn> columns() {
      return fields.stream()
          .map(field ->
              new PlannedStatement.ResultColumn(
                  field.name(), field.type(), true, "", "", "", false))
          .toList();
    }
  }

  /**
   * A field of a row.
   *
   * @param computed whether it is a result of a query that is neither a column of a table nor a
   *     cast
   */
  record Field(String name, DataType type, boolean computed) {
    /** A field with a declared type. */
    public Field(String name, DataType type) {
      this(name, type, false);
    }

    /** An untyped NULL becomes a text. */
    private static Field of(String name, DataType type, boolean computed) {
      return new Field(name, type.kind() == TypeKind.NULL ? DataType.VARCHAR : type, computed);
    }
  }
}

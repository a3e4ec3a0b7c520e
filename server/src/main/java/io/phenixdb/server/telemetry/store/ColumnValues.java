package io.phenixdb.server.telemetry.store;

import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The values of one column in a request. Each method gives the table's current row its value. It
 * raises 42804 if the column's type does not take the value, and 42701 if the row has one already.
 * Confined to one thread.
 */
public final class ColumnValues {
  private static final int MICROS_DIGITS = 6;

  /** The years 1 to 9999, in microseconds since the epoch. */
  private static final long MIN_MICROS = -62_135_596_800_000_000L;

  private static final long MAX_MICROS = 253_402_300_799_999_999L;

  private final TableRows table;
  private final TableShape.Column column;
  private final @Nullable ColumnDefinition definition;
  private final DataType type;
  private final boolean plainText;
  private final SparseColumn values;

  /**
   * A column without values.
   *
   * @param definition null if the column has to be created
   */
  ColumnValues(TableRows table, TableShape.Column column, @Nullable ColumnDefinition definition) {
    this.table = table;
    this.column = column;
    this.definition = definition;
    this.type = definition == null ? column.kind().type() : definition.type();
    this.plainText = type.equals(DataType.VARCHAR);
    this.values = new SparseColumn(type, table.budget());
  }

  /** Adds a floating-point number. A column of integers takes it if it is whole. */
  public void addFloat(double value) {
    if (type.kind() == TypeKind.DOUBLE) {
      values.add(nextRow(), Double.doubleToRawLongBits(value));
    } else {
      require(type.isNumeric() && (!holdsIntegers() || value == Math.rint(value)), ValueKind.FLOAT);
      addConverted(value);
    }
  }

  /** Adds an integer. A column of floating-point numbers takes it if it can hold it exactly. */
  public void addInteger(long value) {
    if (type.kind() == TypeKind.BIGINT) {
      values.add(nextRow(), value);
    } else {
      addExact(BigDecimal.valueOf(value), ValueKind.INTEGER);
    }
  }

  /** Adds an integer whose 64 bits have no sign. */
  public void addUnsigned(long value) {
    addExact(new BigDecimal(Long.toUnsignedString(value)), ValueKind.UNSIGNED);
  }

  private void addExact(BigDecimal value, ValueKind kind) {
    require(type.isNumeric(), kind);
    if (type.kind() == TypeKind.DOUBLE || type.kind() == TypeKind.REAL) {
      double rounded = type.kind() == TypeKind.REAL ? value.floatValue() : value.doubleValue();
      if (new BigDecimal(rounded).compareTo(value) != 0) {
        throw mismatch("the integer " + value + " exactly");
      }
    }
    addConverted(value);
  }

  private boolean holdsIntegers() {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT -> true;
      case DECIMAL -> type.scale() == 0;
      default -> false;
    };
  }

  /** Adds a boolean. */
  public void addBoolean(boolean value) {
    require(type.kind() == TypeKind.BOOLEAN, ValueKind.BOOLEAN);
    values.add(nextRow(), value ? 1 : 0);
  }

  /** Adds a string in valid UTF-8, without copying it. It is never taken as a number. */
  public void addString(byte[] text) {
    require(!type.isNumeric() && type.kind() != TypeKind.BOOLEAN, ValueKind.STRING);
    addTag(text);
  }

  /** Adds a text in valid UTF-8, without copying it. A column of another type parses it. */
  public void addTag(byte[] text) {
    if (plainText) {
      values.add(nextRow(), text);
    } else {
      addConverted(new String(text, StandardCharsets.UTF_8));
    }
  }

  /** Adds the result of {@link SeriesHash}. */
  public void addSeries(byte[] identifier) {
    require(type.kind() == TypeKind.UUID, ValueKind.SERIES);
    values.add(nextRow(), identifier);
  }

  /** Adds a time in microseconds since the epoch. A column without a time zone gets it in UTC. */
  public void addTime(long micros) {
    require(
        type.kind() == TypeKind.TIMESTAMP_TZ || type.kind() == TypeKind.TIMESTAMP, ValueKind.TIME);
    if (micros < MIN_MICROS || micros > MAX_MICROS) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "the timestamp is outside of the years 1 to 9999; check its precision");
    }
    if (type.precision() < MICROS_DIGITS
        && micros % Math.powExact(10L, MICROS_DIGITS - Math.max(0, type.precision())) != 0) {
      throw mismatch("the fraction of this timestamp");
    }
    values.add(nextRow(), micros);
  }

  void addNanos(int nanos) {
    if (type.kind() == TypeKind.SMALLINT) {
      values.add(nextRow(), nanos);
    } else {
      addInteger(nanos);
    }
  }

  private void addConverted(Object value) {
    ValueConversion conversion = table.conversion();
    Object converted;
    try {
      converted = conversion.toLayout(value, type);
    } catch (DatabaseException e) {
      throw new DatabaseException(e.state(), "column \"" + name() + "\": " + e.getMessage(), e);
    }
    switch (converted) {
      case Long number -> values.add(nextRow(), number);
      case Double number -> values.add(nextRow(), Double.doubleToRawLongBits(number));
      case byte[] bytes -> values.add(nextRow(), bytes);
      case null, default -> throw mismatch("a single value");
    }
  }

  private int nextRow() {
    if (values.lastRow() == table.size()) {
      throw new DatabaseException(
          SqlState.DUPLICATE_COLUMN,
          "\"" + name() + "\" occurs twice; tags and fields need distinct names");
    }
    return table.size();
  }

  private void require(boolean fits, ValueKind kind) {
    if (!fits) {
      throw mismatch(kind.words());
    }
  }

  private DatabaseException mismatch(String value) {
    return new DatabaseException(
        SqlState.DATATYPE_MISMATCH,
        "field type conflict: column \"%s\" of \"%s\" has the type %s, which cannot hold %s"
            .formatted(name(), table.name(), type, value));
  }

  String name() {
    return column.name();
  }

  /** The name and the kind that the column is created with. */
  TableShape.Column column() {
    return column;
  }

  DataType type() {
    return type;
  }

  boolean exists() {
    return definition != null;
  }

  /** Whether a row without a value can get something other than NULL. */
  boolean hasDefault() {
    return definition != null
        && (definition.defaultSql() != null
            || definition.sequenceId() != 0
            || definition.hasDomain());
  }

  SparseColumn values() {
    return values;
  }
}

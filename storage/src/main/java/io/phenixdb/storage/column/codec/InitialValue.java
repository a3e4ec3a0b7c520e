package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Base64;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The value that rows hold which are older than a column, as the text in the column's definition:
 * the one value as the commit log would have it, in Base64. Stateless.
 */
public final class InitialValue {
  private InitialValue() {}

  /**
   * The text of a value; null for NULL.
   *
   * @param value as a query returns it: the labels of an enumeration are texts
   * @param type of the column
   */
  public static @Nullable String text(ColumnVector value, DataType type) {
    if (value.isNull(0)) {
      return null;
    }
    ByteWriter out = new ByteWriter(16);
    ColumnCodec.write(type.anyEnumeration() == null ? value : coded(value, type), out);
    return Base64.getEncoder().encodeToString(out.toByteArray());
  }

  private static ColumnVector coded(ColumnVector labels, DataType type) {
    if (labels instanceof ArrayColumn arrays) {
      ColumnVector elements = coded(arrays.elements(), Objects.requireNonNull(type.component()));
      return new ArrayColumn(type, elements, arrays.offsets(), arrays.nulls(), arrays.size());
    }
    EnumType enumeration = Objects.requireNonNull(type.enumeration());
    long[] codes = new long[labels.size()];
    for (int row = 0; row < codes.length; row++) {
      codes[row] = labels.isNull(row) ? 0 : enumeration.code(((BytesColumn) labels).string(row));
    }
    return new LongColumn(type, codes, labels.nulls(), codes.length);
  }

  /**
   * The text with the codes of an enumeration where release 0cf23f79 wrote its labels. A text with
   * a label that the type does not have stays as it is, until the label exists again.
   */
  public static @Nullable String withCodes(@Nullable String text, DataType type) {
    ColumnVector labels = text == null ? null : labels(text, type);
    try {
      return labels == null ? text : text(labels, type);
    } catch (DatabaseException unknownLabel) {
      return text;
    }
  }

  /** The labels in a text that has them in the place of codes; else null. */
  private static @Nullable ColumnVector labels(String text, DataType type) {
    try {
      return type.anyEnumeration() == null ? null : read(text, type.shown());
    } catch (DatabaseException otherLayout) {
      return null;
    }
  }

  /** The value of a text, as a column of one row. */
  public static @Nullable ColumnVector value(@Nullable String text, DataType type) {
    if (text == null) {
      return null;
    }
    try {
      return read(text, type);
    } catch (DatabaseException damaged) {
      ColumnVector labels = labels(text, type);
      if (labels == null) {
        throw damaged;
      }
      try {
        return coded(labels, type);
      } catch (DatabaseException unknown) {
        throw new DatabaseException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "a column was added with a default whose label has been renamed ("
                + unknown.getMessage()
                + "); rename the label back with ALTER TYPE, after which it can be renamed again",
            unknown);
      }
    }
  }

  private static ColumnVector read(String text, DataType type) {
    return ColumnCodec.read(
        type, 1, new ByteReader(Base64.getDecoder().decode(text), "the initial value"));
  }

  /** A column that holds a value in each of this many rows. */
  public static ColumnVector repeated(ColumnVector value, int rows) {
    return value.gather(new int[rows], rows);
  }
}

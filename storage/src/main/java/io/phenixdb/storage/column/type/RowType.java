package io.phenixdb.storage.column.type;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The fields of a row value. Immutable.
 *
 * @param id of the composite type or table in the catalog; 0 for an anonymous row
 * @param name without its schema
 * @param sql the name as SQL text, with its schema
 */
public record RowType(long id, String name, String sql, List<Field> fields) {
  /**
   * A field of a row.
   *
   * @param domainId id of the domain that the field or its elements are of, or 0
   */
  public record Field(String name, DataType type, long domainId) {
    /** A field that is of no domain. */
    public Field(String name, DataType type) {
      this(name, type, 0);
    }
  }

  public RowType {
    fields = List.copyOf(fields);
  }

  /** An anonymous row type with these fields. */
  public static RowType of(List<Field> fields) {
    return new RowType(0, "record", "RECORD", fields);
  }

  /** The type of {@code ROW(...)}, whose fields are named f1, f2 and so on. */
  public static RowType ofTypes(List<DataType> types) {
    return of(
        IntStream.range(0, types.size())
            .mapToObj(i -> new Field("f" + (i + 1), types.get(i)))
            .toList());
  }

  /** The types of the fields. */
  public List<DataType> types() {
    return fields.stream().map(Field::type).toList();
  }

  /** The position of a field from 0, or -1. */
  public int position(String field) {
    return fields.stream().map(Field::name).toList().indexOf(field);
  }

  /** The same fields with other types, by their positions. */
  public RowType withTypes(IntFunction<DataType> types) {
    return new RowType(
        id,
        name,
        sql,
        IntStream.range(0, fields.size())
            .mapToObj(
                i -> new Field(fields.get(i).name(), types.apply(i), fields.get(i).domainId()))
            .toList());
  }
}

package io.phenixdb.executor.file.parquet;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Objects;

/**
 * A column as the file's schema has it. Every column may hold NULL. An array or a vector is a list:
 * a group of the column's name, in it a repeated group {@code list} with the {@code element}.
 *
 * @param list whether a row holds many values
 * @param id what tables of files know the column by, 0 for nothing; the elements of a list have the
 *     next one
 */
record ParquetColumn(String name, LeafType leaf, boolean list, int id) {
  private static final int OPTIONAL = 1;
  private static final int REPEATED = 2;
  private static final int LIST_CONVERTED = 3;

  /** The column of a result. */
  static ParquetColumn of(String name, DataType type, int id) {
    return switch (type.kind()) {
      case ARRAY ->
          new ParquetColumn(name, LeafType.of(Objects.requireNonNull(type.component())), true, id);
      case VECTOR -> new ParquetColumn(name, LeafType.of(DataType.REAL), true, id);
      default -> new ParquetColumn(name, LeafType.of(type), false, id);
    };
  }

  /** Elements of the schema that describe it. */
  int schemaElements() {
    return list ? 3 : 1;
  }

  /** The definition level of a value that is there. */
  int presentLevel() {
    return list ? 3 : 1;
  }

  /** The names from the schema's root to the values. */
  List<String> path() {
    return list ? List.of(name, "list", "element") : List.of(name);
  }

  void describe(ThriftWriter out) {
    if (list) {
      out.beginElement().number(3, OPTIONAL).text(4, name).number(5, 1).number(6, LIST_CONVERTED);
      if (id > 0) {
        out.number(9, id);
      }
      out.begin(10).begin(3).end().end().end();
      out.beginElement().number(3, REPEATED).text(4, "list").number(5, 1).end();
    }
    out.beginElement().number(1, leaf.physical().ordinal());
    if (leaf.lengthBytes() > 0) {
      out.number(2, leaf.lengthBytes());
    }
    out.number(3, OPTIONAL).text(4, list ? "element" : name);
    leaf.describe(out, id == 0 || !list ? id : id + 1);
    out.end();
  }

  /** Whether the column's type is that of an untyped NULL: it has no values. */
  boolean isEmpty() {
    return leaf.type().kind() == TypeKind.NULL;
  }
}

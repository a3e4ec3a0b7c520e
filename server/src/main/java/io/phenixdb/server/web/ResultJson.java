package io.phenixdb.server.web;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Columns and rows as the page gets them. Values are texts, because a browser's numbers hold
 * neither every BIGINT nor every DECIMAL. Stateless.
 */
final class ResultJson {
  private ResultJson() {}

  static void writeColumns(List<FileColumn> columns, ArrayNode out) {
    for (FileColumn column : columns) {
      out.addObject()
          .put("name", column.name())
          .put("type", typeName(column.type()))
          .put("kind", kind(column.type()));
    }
  }

  /** A type as SQL text. */
  private static String typeName(DataType type) {
    if (type.component() instanceof DataType element) {
      return typeName(element) + "[]";
    }
    return switch (type.kind()) {
      case TIMESTAMP_TZ -> "timestamptz";
      case ENUM -> Objects.requireNonNull(type.enumeration()).name();
      default ->
          type.row() instanceof RowType row
              ? row.id() == 0 ? "record" : row.name()
              : type.toString().toLowerCase(Locale.ROOT);
    };
  }

  /** What the page has to know to show a value. */
  private static String kind(DataType type) {
    return switch (type.kind()) {
      case BOOLEAN -> "boolean";
      case VECTOR -> "vector";
      case ARRAY -> "array";
      case JSON -> "json";
      default -> type.isNumeric() ? "number" : "text";
    };
  }

  /** Appends a row, and returns about how many characters it has. */
  static long writeRow(Batch batch, int row, ZoneId zone, ArrayNode rows) {
    ArrayNode values = rows.addArray();
    TextOutput output = TextOutput.postgres(zone);
    long characters = 0;
    for (int i = 0; i < batch.width(); i++) {
      ColumnVector column = batch.column(i);
      String text =
          column.type().kind() == TypeKind.BOOLEAN
              ? ValueText.standard(column, row, zone)
              : ValueText.of(column, row, output);
      values.add(text);
      characters += text == null ? 1 : text.length();
    }
    return characters;
  }
}

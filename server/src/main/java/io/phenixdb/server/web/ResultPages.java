package io.phenixdb.server.web;

import com.fasterxml.jackson.core.JsonGenerator;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.RowCursor;
import io.phenixdb.jdbc.value.ValueKind;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.apache.calcite.avatica.util.Cursor;

/**
 * A result as JSON, page by page. Values are written as their texts, since a browser's numbers hold
 * neither every BIGINT nor every DECIMAL. Thread-safe; pages are read one at a time.
 */
final class ResultPages {
  /** Characters after which a page ends, however few rows it has. */
  private static final int PAGE_CHARACTERS = 4 << 20;

  private final ResultColumns columns;
  private final RowCursor cursor;
  private final List<Cursor.Accessor> accessors;

  /** Whether the cursor stands on a row that no page has had. */
  private boolean ahead;

  /** The rows of earlier pages, by which the browser notices a lost one. */
  private long offset;

  ResultPages(Execution.Rows rows) {
    this.columns = rows.columns();
    this.cursor = rows.cursor();
    this.accessors = cursor.accessors();
  }

  void writeColumns(JsonGenerator out) throws IOException {
    out.writeArrayFieldStart("columns");
    for (int i = 0; i < columns.types().size(); i++) {
      ColumnType type = columns.types().get(i);
      out.writeStartObject();
      out.writeStringField("name", columns.metadata().get(i).label);
      out.writeStringField("type", typeText(type));
      out.writeStringField("kind", kind(type));
      out.writeEndObject();
    }
    out.writeEndArray();
  }

  private static String typeText(ColumnType type) {
    String name = type.typeName().toLowerCase(Locale.ROOT);
    return switch (type.kind()) {
      case DECIMAL -> name + "(" + type.precision() + ", " + type.scale() + ")";
      case CHAR, VARCHAR, VARBINARY, VECTOR ->
          type.precision() > 0 ? name + "(" + type.precision() + ")" : name;
      default -> name;
    };
  }

  /** What the page has to know to show a value. */
  private static String kind(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT, REAL, DOUBLE, DECIMAL, NUMERIC -> "number";
      case BOOLEAN -> "boolean";
      case VECTOR -> "vector";
      case ARRAY -> "array";
      case JSON -> "json";
      default -> "text";
    };
  }

  /** Writes the next rows, and whether there are more; false at the end of the result. */
  synchronized boolean writeRows(int maxRows, JsonGenerator out) throws SQLException, IOException {
    out.writeNumberField("offset", offset);
    out.writeArrayFieldStart("rows");
    int rows = 0;
    long characters = 0;
    boolean more = ahead || cursor.next();
    while (more && rows < maxRows && characters < PAGE_CHARACTERS) {
      out.writeStartArray();
      for (int i = 0; i < accessors.size(); i++) {
        Cursor.Accessor accessor = accessors.get(i);
        String text =
            columns.types().get(i).kind() == ValueKind.BOOLEAN
                ? Objects.toString(accessor.getObject(), null)
                : accessor.getString();
        characters += text == null ? 1 : text.length();
        out.writeString(text);
      }
      out.writeEndArray();
      rows++;
      more = cursor.next();
    }
    ahead = more;
    offset += rows;
    out.writeEndArray();
    out.writeBooleanField("more", more);
    return more;
  }
}

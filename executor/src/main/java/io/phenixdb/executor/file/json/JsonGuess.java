package io.phenixdb.executor.file.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.phenixdb.executor.file.text.TimestampStyle;
import io.phenixdb.executor.file.text.TypeGuess;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import org.jspecify.annotations.Nullable;

/** Infers the type of a JSON member from its values. Confined to one thread. */
final class JsonGuess {
  private final TypeGuess numbers = TypeGuess.ofNumbers();
  private final TypeGuess texts = new TypeGuess();
  private boolean number;
  private boolean text;
  private boolean truth;
  private boolean object;
  private boolean array;

  /** The elements of arrays; null before the first array. */
  private @Nullable JsonGuess elements;

  /** Takes one more value into account. */
  void add(JsonNode value) {
    switch (value.getNodeType()) {
      case NUMBER -> {
        number = true;
        numbers.add(value.asText());
      }
      case STRING -> {
        text = true;
        texts.add(value.textValue());
      }
      case BOOLEAN -> truth = true;
      case ARRAY -> {
        array = true;
        JsonGuess each = elements == null ? new JsonGuess() : elements;
        value.forEach(each::add);
        elements = each;
      }
      case OBJECT, POJO -> object = true;
      case NULL, MISSING, BINARY -> {}
    }
  }

  /** The narrowest type that has all values. */
  DataType type() {
    int kinds = (number ? 1 : 0) + (text ? 1 : 0) + (truth ? 1 : 0) + (array ? 1 : 0);
    if (object || (array && kinds > 1)) {
      return DataType.JSON;
    }
    if (elements != null) {
      DataType element = elements.order() == null ? elements.type() : DataType.VARCHAR;
      return element.equals(DataType.JSON)
          ? DataType.JSON
          // Exact fractions of a vector would be slow, and one type for all is wanted.
          : DataType.array(
              element.kind() == TypeKind.DECIMAL && elements.numbers.fitsDouble()
                  ? DataType.DOUBLE
                  : element);
    }
    if (kinds != 1) {
      return DataType.VARCHAR;
    }
    return truth ? DataType.BOOLEAN : number ? numbers.type('.') : textType();
  }

  /** The order of day and month in a column of dates like {@code 31.01.2024}, else null. */
  @Nullable TimestampStyle order() {
    return text && !type().isCharacter() ? texts.order() : null;
  }

  /** Texts are dates only if that is unambiguous. Quoted numbers stay texts. */
  private DataType textType() {
    DataType type = texts.type('.');
    boolean moment =
        switch (type.kind()) {
          case DATE, TIMESTAMP, TIMESTAMP_TZ -> true;
          default -> false;
        };
    return moment && texts.unclearDate() == null ? type : DataType.VARCHAR;
  }
}

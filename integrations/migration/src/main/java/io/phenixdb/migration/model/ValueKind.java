package io.phenixdb.migration.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.math.BigDecimal;
import java.util.UUID;
import java.util.regex.Pattern;

/** How the values of a column are compared, and whether they can delimit key ranges. */
public enum ValueKind {
  INTEGER,
  UUID,
  /** Source and target print equal values identically. */
  EXACT,
  /** The target stores the source's text of a value of another type. */
  PRINTED,
  DECIMAL,
  REAL,
  DOUBLE,
  /** A value of PostgreSQL that contains single-precision numbers, such as a vector. */
  REALS,
  /** The same with double precision. */
  DOUBLES,
  /** Binary JSON, whose text has no fixed layout. */
  JSON;

  /** Only large numbers have several shortest texts, such as 9e+09 and 8.999999e+09. */
  private static final Pattern LARGE = Pattern.compile("[0-9.]+e\\+[0-9]+");

  private static final class Json {
    static final ObjectMapper SORTED =
        JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .build();
  }

  /** Whether equal values have equal texts. */
  public boolean isCanonical() {
    return this == INTEGER || this == UUID || this == EXACT || this == PRINTED;
  }

  private String canonicalLarge(String text) {
    return text.contains("e+")
        ? LARGE.matcher(text).replaceAll(number -> canonical(number.group()))
        : text;
  }

  /** A text that is the same for all texts of one value. */
  public String canonical(String text) {
    try {
      return switch (this) {
        case INTEGER, UUID, EXACT, PRINTED -> text;
        case DECIMAL -> new BigDecimal(text).stripTrailingZeros().toPlainString();
        case REAL -> Float.toString(Float.parseFloat(text) + 0f);
        case DOUBLE -> Double.toString(Double.parseDouble(text) + 0d);
        case REALS -> REAL.canonicalLarge(text);
        case DOUBLES -> DOUBLE.canonicalLarge(text);
        case JSON -> Json.SORTED.writeValueAsString(Json.SORTED.readTree(text));
      };
    } catch (NumberFormatException | JsonProcessingException e) {
      return text; // NaN, or a value that the comparison will report
    }
  }
}

package io.phenixdb.executor.file.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.node.NumericNode;
import java.io.IOException;
import java.io.Serial;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** A zero that was written with a minus sign, such as {@code -0} or {@code -0.00}. Immutable. */
final class NegativeZeroNode extends NumericNode {
  @Serial private static final long serialVersionUID = 1;

  private final BigDecimal zero;

  /** Gives a zero its sign back. */
  NegativeZeroNode(JsonNode zero) {
    this.zero = zero.decimalValue();
  }

  @Override
  public String asText() {
    return "-" + zero;
  }

  @Override
  public void serialize(JsonGenerator out, SerializerProvider provider) throws IOException {
    out.writeNumber(asText());
  }

  @Override
  public JsonToken asToken() {
    return JsonToken.VALUE_NUMBER_FLOAT;
  }

  @Override
  public JsonParser.NumberType numberType() {
    return JsonParser.NumberType.DOUBLE;
  }

  @Override
  public Number numberValue() {
    return doubleValue();
  }

  @Override
  public double doubleValue() {
    return -0.0;
  }

  @Override
  public BigDecimal decimalValue() {
    return zero;
  }

  @Override
  public BigInteger bigIntegerValue() {
    return BigInteger.ZERO;
  }

  @Override
  public int intValue() {
    return 0;
  }

  @Override
  public long longValue() {
    return 0;
  }

  @Override
  public boolean canConvertToInt() {
    return true;
  }

  @Override
  public boolean canConvertToLong() {
    return true;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NegativeZeroNode;
  }

  @Override
  public int hashCode() {
    return Double.hashCode(doubleValue());
  }
}

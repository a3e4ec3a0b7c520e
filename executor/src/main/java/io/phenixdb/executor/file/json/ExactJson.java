package io.phenixdb.executor.file.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/**
 * Reads JSON trees whose numbers keep their digits, their scale and the sign of a zero. Jackson's
 * own trees lose either digits, as doubles, or that sign, as decimals. Stateless.
 */
public final class ExactJson extends JsonDeserializer<JsonNode> {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private ExactJson() {}

  /** Returns the module that makes a mapper read its trees so. */
  public static SimpleModule module() {
    return new SimpleModule("ExactJson").addDeserializer(JsonNode.class, new ExactJson());
  }

  /** Returns whether a value is a zero with a minus sign, which only a double can hold. */
  public static boolean isNegativeZero(JsonNode value) {
    return value instanceof NegativeZeroNode;
  }

  @Override
  public JsonNode getNullValue(DeserializationContext context) {
    return NODES.nullNode();
  }

  /** The parser limits the depth of the recursion. */
  @Override
  public JsonNode deserialize(JsonParser parser, DeserializationContext context)
      throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        ObjectNode object = NODES.objectNode();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
          parser.nextToken();
          object.set(name, deserialize(parser, context));
        }
        yield object;
      }
      case START_ARRAY -> {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          array.add(deserialize(parser, context));
        }
        yield array;
      }
      case VALUE_STRING -> NODES.textNode(parser.getText());
      case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
      case VALUE_NULL -> NODES.nullNode();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser);
      default -> (JsonNode) context.handleUnexpectedToken(JsonNode.class, parser);
    };
  }

  private static JsonNode number(JsonParser parser) throws IOException {
    if (parser.isNaN()) {
      return NODES.numberNode(parser.getDoubleValue());
    }
    JsonNode number =
        parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
            ? DecimalNode.valueOf(parser.getDecimalValue())
            : switch (parser.getNumberType()) {
              case INT -> NODES.numberNode(parser.getIntValue());
              case LONG -> NODES.numberNode(parser.getLongValue());
              default -> NODES.numberNode(parser.getBigIntegerValue());
            };
    return number.decimalValue().signum() == 0 && parser.getText().startsWith("-")
        ? new NegativeZeroNode(number)
        : number;
  }
}

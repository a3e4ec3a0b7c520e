package io.phenixdb.graphql;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.RawValue;
import graphql.GraphQLContext;
import graphql.Scalars;
import graphql.execution.CoercedVariables;
import graphql.language.ArrayValue;
import graphql.language.BooleanValue;
import graphql.language.FloatValue;
import graphql.language.IntValue;
import graphql.language.NullValue;
import graphql.language.ObjectValue;
import graphql.language.StringValue;
import graphql.language.Value;
import graphql.language.VariableReference;
import graphql.schema.Coercing;
import graphql.schema.CoercingParseLiteralException;
import graphql.schema.GraphQLList;
import graphql.schema.GraphQLScalarType;
import graphql.schema.GraphQLType;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps SQL types and values to GraphQL's and back. Stateless. */
final class ColumnTypes {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final GraphQLScalarType BIG_INT =
      scalar("BigInt", "A 64-bit integer, returned as a string.");
  private static final GraphQLScalarType DECIMAL =
      scalar("Decimal", "An exact number, returned as a string.");
  private static final GraphQLScalarType DATE_TIME =
      scalar("DateTime", "A date, time or timestamp in ISO 8601.");
  private static final GraphQLScalarType JSON = scalar("JSON", "Any JSON value.");
  static final GraphQLScalarType VECTOR = scalar("Vector", "A list of numbers.");

  /** The types whose values can be compared and sorted. */
  static final List<GraphQLScalarType> ORDERED =
      List.of(
          Scalars.GraphQLBoolean,
          Scalars.GraphQLInt,
          FloatScalar.TYPE,
          Scalars.GraphQLString,
          BIG_INT,
          DECIMAL,
          DATE_TIME);

  static final List<GraphQLScalarType> SCALARS =
      Stream.concat(ORDERED.stream(), Stream.of(JSON, VECTOR)).toList();

  private ColumnTypes() {}

  private static GraphQLScalarType scalar(String name, String description) {
    return GraphQLScalarType.newScalar()
        .name(name)
        .description(description)
        .coercing(new Unchanged())
        .build();
  }

  static GraphQLType of(DataType type) {
    return switch (type.kind()) {
      case BOOLEAN -> Scalars.GraphQLBoolean;
      case TINYINT, SMALLINT, INTEGER -> Scalars.GraphQLInt;
      case BIGINT -> BIG_INT;
      case REAL, DOUBLE -> FloatScalar.TYPE;
      case DATE, TIME, TIMESTAMP, TIMESTAMP_TZ -> DATE_TIME;
      case JSON -> JSON;
      case VECTOR -> VECTOR;
      case ARRAY -> GraphQLList.list(of(Objects.requireNonNull(type.component())));
      default -> type.isNumeric() ? DECIMAL : Scalars.GraphQLString;
    };
  }

  static boolean isOrdered(DataType type) {
    return of(type) instanceof GraphQLScalarType scalar && ORDERED.contains(scalar);
  }

  /** A value as it appears in a response. */
  static @Nullable Object output(ColumnVector column, int row, ValueConversion values) {
    if (column.isNull(row)) {
      return null;
    }
    if (column instanceof ArrayColumn arrays) {
      List<@Nullable Object> elements = new ArrayList<>();
      for (int i = arrays.offsets()[row]; i < arrays.offsets()[row + 1]; i++) {
        elements.add(output(arrays.elements(), i, values));
      }
      return elements;
    }
    return switch (column.type().kind()) {
      case BOOLEAN, TINYINT, SMALLINT, INTEGER, REAL, DOUBLE, VECTOR -> values.toJava(column, row);
      case JSON -> new RawValue(((BytesColumn) column).string(row));
      case TIMESTAMP, TIMESTAMP_TZ ->
          switch (values.toJava(column, row)) {
            case Object _ when Infinity.is(column.type().kind(), ((LongColumn) column).get(row)) ->
                values.toText(column, row);
            case OffsetDateTime moment -> DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(moment);
            case LocalDateTime moment -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(moment);
            case null, default -> throw new IllegalStateException("no timestamp");
          };
      default -> values.toText(column, row);
    };
  }

  /** An argument as the parameter of a statement. */
  static @Nullable Object parameter(@Nullable Object value, DataType type) {
    if (value == null) {
      return null;
    }
    if (type.kind() == TypeKind.JSON) {
      return MAPPER.valueToTree(value).toString();
    }
    if (value instanceof List<?> list) {
      DataType element = Objects.requireNonNullElse(type.component(), DataType.REAL);
      return list.stream().map(item -> parameter(item, element)).toArray();
    }
    return value instanceof BigInteger whole ? new BigDecimal(whole) : value;
  }

  /** Passes values through: the engine checks them against the type of their column. */
  private static final class Unchanged implements Coercing<Object, Object> {
    @Override
    public Object serialize(Object value, GraphQLContext context, Locale locale) {
      return value;
    }

    @Override
    public Object parseValue(Object value, GraphQLContext context, Locale locale) {
      return value;
    }

    @Override
    public @Nullable Object parseLiteral(
        Value<?> literal, CoercedVariables variables, GraphQLContext context, Locale locale) {
      return switch (literal) {
        case NullValue _ -> null;
        case BooleanValue value -> value.isValue();
        case IntValue value -> value.getValue();
        case FloatValue value -> value.getValue();
        case StringValue value -> value.getValue();
        case VariableReference variable -> variables.get(variable.getName());
        case ArrayValue array ->
            Arrays.asList(
                array.getValues().stream()
                    .map(item -> parseLiteral(item, variables, context, locale))
                    .toArray());
        case ObjectValue object -> {
          Map<String, @Nullable Object> members = new LinkedHashMap<>();
          object
              .getObjectFields()
              .forEach(field ->
                  members.put(
                      field.getName(), parseLiteral(field.getValue(), variables, context, locale)));
          yield members;
        }
        default ->
            throw new CoercingParseLiteralException("a name is no value of this type; quote it");
      };
    }
  }
}

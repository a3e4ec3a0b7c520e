package io.phenixdb.graphql;

import graphql.GraphQLContext;
import graphql.Scalars;
import graphql.execution.CoercedVariables;
import graphql.language.Value;
import graphql.schema.Coercing;
import graphql.schema.GraphQLScalarType;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** GraphQL's {@code Float}. The library's own converts through a decimal, which has no -0. */
final class FloatScalar implements Coercing<Object, Object> {
  private static final Coercing<?, ?> STANDARD = Scalars.GraphQLFloat.getCoercing();

  static final GraphQLScalarType TYPE =
      Scalars.GraphQLFloat.transform(type -> type.coercing(new FloatScalar()));

  private FloatScalar() {}

  private static boolean isZero(Object value) {
    return (value instanceof Double || value instanceof Float)
        && ((Number) value).doubleValue() == 0;
  }

  @Override
  public @Nullable Object serialize(Object value, GraphQLContext context, Locale locale) {
    return isZero(value) ? value : STANDARD.serialize(value, context, locale);
  }

  @Override
  public @Nullable Object parseValue(Object value, GraphQLContext context, Locale locale) {
    return isZero(value) ? value : STANDARD.parseValue(value, context, locale);
  }

  /** A literal is an exact number, as in SQL. */
  @Override
  public @Nullable Object parseLiteral(
      Value<?> literal, CoercedVariables variables, GraphQLContext context, Locale locale) {
    return STANDARD.parseLiteral(literal, variables, context, locale);
  }

  @Override
  public Value<?> valueToLiteral(Object value, GraphQLContext context, Locale locale) {
    return STANDARD.valueToLiteral(value, context, locale);
  }
}

package io.phenixdb.sqltests.expression;

import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.ExtendedFunction;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.sqltests.expression.RandomExpression.Form;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws the expressions of one operation: a cast, an operator, a special form or a variant of a
 * function. The functions are those that the planner declares, so a new one is tested without a
 * change here. Each operation has its own random numbers, so its sample does not depend on which
 * other operations exist. Confined to one thread.
 */
final class ExpressionGenerator {
  private static final List<String> ZONES =
      List.of("UTC", "Europe/Oslo", "America/New_York", "Asia/Kolkata");
  private static final List<String> TYPES = List.copyOf(EdgeValue.BY_TYPE.keySet());
  private static final List<String> SYMBOLS =
      List.of("+ - * / % ^ = <> < >= || & | # << >> @> <@ && -> ->> @@ ~ LIKE".split(" ", -1));
  private static final List<String> FORMS =
      List.of(
          "- {}",
          "{} IS DISTINCT FROM {}",
          "COALESCE({}, {})",
          "NULLIF({}, {})",
          "GREATEST({}, {})",
          "CASE WHEN {} IS NULL THEN {} ELSE {} END",
          "{} IN ({}, {})",
          "{} BETWEEN {} AND {}",
          "ARRAY[{}, {}]",
          "{} = ANY (ARRAY[{}])",
          "ROW({}, {})",
          "{} AT TIME ZONE 'Europe/Oslo'",
          "EXTRACT(EPOCH FROM {})",
          "EXTRACT(DAY FROM {})",
          "EXTRACT(SECOND FROM {})",
          "DATE_TRUNC('month', {})",
          "DATE_TRUNC('hour', {})");

  /** These make values of any size, or results that depend on more than their arguments. */
  private static final Set<String> LEFT_OUT =
      Set.of(
          "REPEAT",
          "LPAD",
          "RPAD",
          "SPACE",
          "ARRAY_FILL",
          "EMBED",
          "EMBED_LATER",
          "CRYPT",
          "TIMESTAMPDIFF");

  /** An operation gets as many expressions as its weight in a sample of this size. */
  private static final double WEIGHED_SAMPLE_SIZE = 1_000;

  private static final int CALL_WEIGHT = 3;
  private static final int CAST_WEIGHT = 3;
  private static final int FORM_WEIGHT = 7;
  private static final int SYMBOL_WEIGHT = 14;

  private final String operation;
  private final @Nullable Parameters parameters;
  private final int weight;
  private final RandomGenerator random;

  /**
   * A generator for one operation.
   *
   * @param operation a template, or the name of a function
   * @param parameters null unless the operation is a function
   */
  private ExpressionGenerator(
      long seed, String operation, @Nullable Parameters parameters, int weight) {
    this.operation = operation;
    this.parameters = parameters;
    this.weight = weight;
    String identity = parameters == null ? operation : operation + parameters.types();
    this.random = new SplittableRandom((seed << Integer.SIZE) + identity.hashCode());
  }

  /** A generator for each operation. */
  static List<ExpressionGenerator> all(long seed) {
    List<ExpressionGenerator> all = new ArrayList<>();
    for (String type : TYPES) {
      all.add(new ExpressionGenerator(seed, "CAST({} AS " + type + ")", null, CAST_WEIGHT));
    }
    for (String symbol : SYMBOLS) {
      all.add(new ExpressionGenerator(seed, "{} " + symbol + " {}", null, SYMBOL_WEIGHT));
    }
    for (String form : FORMS) {
      all.add(new ExpressionGenerator(seed, form, null, FORM_WEIGHT));
    }
    for (ScalarFunction function :
        Stream.concat(ScalarFunction.all().stream(), ExtendedFunction.all().stream()).toList()) {
      if (function.isSteadyFor(Stability.STATEMENT)
          && !(function instanceof CatalogFunction || function instanceof SessionFunction)) {
        for (String name : function.declaration().written()) {
          for (Declaration.Variant variant : function.declaration().variants()) {
            if (Character.isLetter(name.charAt(0))
                && !LEFT_OUT.contains(name)
                && !variant.parameters().types().isEmpty()) {
              all.add(new ExpressionGenerator(seed, name, variant.parameters(), CALL_WEIGHT));
            }
          }
        }
      }
    }
    return all;
  }

  /** Draws how many expressions this operation has in a sample of about {@code sampleSize}. */
  int nextCount(int sampleSize) {
    return (int) (weight * (sampleSize / WEIGHED_SAMPLE_SIZE) + random.nextDouble());
  }

  Form nextForm() {
    return any(List.of(Form.values()));
  }

  RandomExpression next() {
    String zone = any(ZONES);
    return parameters == null ? over(operation, zone) : call(parameters, zone);
  }

  /** Operands are mostly of one type, or of types that stand near each other in the table. */
  private RandomExpression over(String template, String zone) {
    int first = random.nextInt(TYPES.size());
    List<EdgeValue> operands = new ArrayList<>();
    for (int at = template.indexOf("{}"); at >= 0; at = template.indexOf("{}", at + 1)) {
      int spread = operands.isEmpty() ? 0 : any(List.of(0, 3, 6, TYPES.size()));
      operands.add(
          value(
              TYPES.get(Math.floorMod(first + random.nextInt(-spread, spread + 1), TYPES.size()))));
    }
    return new RandomExpression(template, operands, zone);
  }

  private RandomExpression call(Parameters parameters, String zone) {
    int most = parameters.types().size() + (parameters.variadic() ? 1 : 0);
    List<EdgeValue> operands =
        IntStream.range(0, random.nextInt(Math.max(1, parameters.required()), most + 1))
            .mapToObj(i -> value(typeFor(parameters.type(i))))
            .toList();
    return new RandomExpression(
        operation + "(" + String.join(", ", Collections.nCopies(operands.size(), "{}")) + ")",
        operands,
        zone);
  }

  /** Mostly the type of a parameter, and any type for a parameter that takes several. */
  private String typeFor(DataType parameter) {
    String own =
        switch (parameter.kind()) {
          case VARCHAR -> "text";
          case VARBINARY -> "bytea";
          case DOUBLE -> "double precision";
          case TIMESTAMP_TZ -> "timestamptz";
          case JSON -> "jsonb";
          case ARRAY ->
              parameter.equals(Parameters.TEXTS)
                  ? "text[]"
                  : any(List.of("integer[]", "text[]", "numeric[]"));
          default -> parameter.toString().toLowerCase(Locale.ROOT);
        };
    return TYPES.contains(own) && random.nextInt(5) > 0 ? own : any(TYPES);
  }

  private EdgeValue value(String type) {
    return any(Objects.requireNonNull(EdgeValue.BY_TYPE.get(type)));
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}

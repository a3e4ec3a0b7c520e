package io.phenixdb.sqltests.expression;

import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.ExtendedFunction;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws expressions. The functions are those that the planner declares, so a new one is tested
 * without a change here. Confined to one thread.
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

  private final Random random;
  private final List<Call> calls;

  /** A function by one of its names. */
  private record Call(String name, Parameters parameters) {}

  ExpressionGenerator(long seed, Set<String> omitted) {
    this.random = new Random(seed);
    this.calls = calls().stream().filter(call -> !omitted.contains(call.name())).toList();
  }

  private static List<Call> calls() {
    List<Call> calls = new ArrayList<>();
    for (ScalarFunction function :
        Stream.concat(ScalarFunction.all().stream(), ExtendedFunction.all().stream()).toList()) {
      if (function.isSteadyFor(Stability.STATEMENT)
          && !(function instanceof CatalogFunction || function instanceof SessionFunction)) {
        for (String name : function.declaration().written()) {
          for (Declaration.Variant variant : function.declaration().variants()) {
            if (Character.isLetter(name.charAt(0))
                && !LEFT_OUT.contains(name)
                && !variant.parameters().types().isEmpty()) {
              calls.add(new Call(name, variant.parameters()));
            }
          }
        }
      }
    }
    return calls;
  }

  String nextZone() {
    return any(ZONES);
  }

  RandomExpression next(String zone) {
    return switch (random.nextInt(8)) {
      case 0 -> over("CAST({} AS " + any(TYPES) + ")", zone);
      case 1, 2, 3 -> over("{} " + any(SYMBOLS) + " {}", zone);
      case 4 -> over(any(FORMS), zone);
      default -> call(any(calls), zone);
    };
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

  private RandomExpression call(Call call, String zone) {
    Parameters parameters = call.parameters();
    int most = parameters.types().size() + (parameters.variadic() ? 1 : 0);
    List<EdgeValue> operands =
        IntStream.range(0, random.nextInt(Math.max(1, parameters.required()), most + 1))
            .mapToObj(i -> value(typeFor(parameters.type(i))))
            .toList();
    return new RandomExpression(
        call.name() + "(" + String.join(", ", Collections.nCopies(operands.size(), "{}")) + ")",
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

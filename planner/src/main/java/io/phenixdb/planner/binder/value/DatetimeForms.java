package io.phenixdb.planner.binder.value;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.parser.expression.IntervalLiterals;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConstantOperator;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.DatetimeField;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/** Functions of dates and times that take a field name or expand to other functions. Stateless. */
final class DatetimeForms {
  private DatetimeForms() {}

  static void addTo(Map<String, Form> forms) {
    forms.put("EXTRACT", Form.of(2, DatetimeForms::extract));
    forms.put("DATE_PART", Form.of(2, DatetimeForms::extract));
    for (String field : List.of("YEAR", "QUARTER", "MONTH", "WEEK", "HOUR", "MINUTE", "SECOND")) {
      forms.put(field, part(field, 0));
    }
    forms.put("DAYOFMONTH", part("DAY", 0));
    forms.put("DAYOFYEAR", part("DOY", 0));
    forms.put("DAYOFWEEK", part("DOW", 1));
    forms.put("FLOOR", toUnit("DATE_TRUNC"));
    forms.put("CEIL", toUnit("DATE_CEIL"));
    forms.put(
        "TIMESTAMPADD",
        Form.of(
            3,
            (functions, call) ->
                functions.call(
                    call.to("+", call.get(2), units(functions, call, call.text(0), call.get(1))))));
    forms.put(
        "INTERVAL",
        Form.of(2, (functions, call) -> units(functions, call, call.text(1), call.get(0))));
    forms.put("TIME_BUCKET", DatetimeForms::bucket);
    forms.put("DATE_TRUNC", Form.of(2, DatetimeForms::ofInstant));
    forms.put("TIMEZONE", Form.of(2, DatetimeForms::ofInstant));

    forms.put("MAKE_TIMESTAMPTZ", DatetimeForms::moment);
    forms.put("TIMESTAMPTZ", DatetimeForms::instant);
    forms.put("CURRENT_TIME", DatetimeForms::currentTime);
    forms.put("OVERLAPS", Form.of(4, (functions, call) -> overlaps(functions, call, true)));
    forms.put(
        "STANDARD_OVERLAPS", Form.of(4, (functions, call) -> overlaps(functions, call, false)));
    for (String name : List.of("LOCALTIME", "LOCALTIMESTAMP", "CURRENT_TIMESTAMP")) {
      forms.put(name, Form.of(1, DatetimeForms::withPrecision));
    }
  }

  /**
   * DATE_PART gives a DOUBLE. EXTRACT gives a whole DECIMAL, or a NUMERIC for a field with a
   * fraction.
   */
  private static RexNode extract(Functions functions, Call call) {
    Expressions make = functions.make();
    String name = call.text(0);
    DatetimeField field = name == null ? null : DatetimeField.of(name);
    RexNode resolved =
        functions.declared(
            call.to("EXTRACT", field == null ? call.get(0) : make.text(field.name()), call.get(1)));
    if (field == null) {
      return call.name().equals("DATE_PART")
          ? functions.coercion().convert(resolved, DataType.DOUBLE)
          : resolved;
    }
    DataType type =
        call.name().equals("DATE_PART")
            ? DataType.DOUBLE
            : (field.scale() == 0
                        || (call.type(1).kind() == TypeKind.DATE && field != DatetimeField.EPOCH))
                    && !mentionsInfinity(call.get(1))
                ? DataType.decimal(DataType.MAX_LONG_DECIMAL_PRECISION, 0)
                : DataType.NUMERIC;
    if (BuiltinOperator.functionOf(resolved) != DatetimeFunction.EXTRACT) {
      // A constant was folded with six fractional digits, which a NUMERIC would keep.
      return type.equals(DataType.NUMERIC) && !Expressions.isFlexible(call.get(1))
          ? make.call(
              DatetimeFunction.EXTRACT,
              make.type(type, true),
              List.of(make.text(field.name()), call.get(1)))
          : functions.coercion().convert(resolved, type);
    }
    return make.call(
        DatetimeFunction.EXTRACT, make.type(type, true), ((RexCall) resolved).getOperands());
  }

  /** A date as the second argument is its midnight in the session's zone. */
  private static @Nullable RexNode ofInstant(Functions functions, Call call) {
    return call.type(1).kind() == TypeKind.DATE
        ? functions.declared(
            call.to(
                call.name(),
                call.get(0),
                functions.coercion().convert(call.get(1), DataType.TIMESTAMP_TZ)))
        : null;
  }

  /** A cast, or {@code timestamptz(date, time)}; a time without a zone is one of the session's. */
  private static RexNode instant(Functions functions, Call call) {
    if (call.size() == 1) {
      RelDataType type = functions.make().type(DataType.TIMESTAMP_TZ, false);
      return functions.coercion().cast(call.get(0), type, false, call.place());
    }
    if (call.size() != 2
        || call.type(0).kind() != TypeKind.DATE
        || !(call.type(1).kind() == TypeKind.TIME || call.type(1).is(ExtendedKind.TIMETZ))) {
      throw call.undefined();
    }
    return functions.coercion().convert(functions.call(call.renamed("+")), DataType.TIMESTAMP_TZ);
  }

  /** A function such as YEAR(d), whose result is a whole number. */
  private static Form part(String field, int added) {
    return Form.of(
        1,
        (functions, call) -> {
          Expressions make = functions.make();
          RexNode value =
              functions.call(
                  call.to(
                      "FLOOR",
                      extract(functions, call.to("EXTRACT", make.text(field), call.get(0)))));
          RexNode whole = functions.coercion().convert(value, DataType.BIGINT);
          return added == 0 ? whole : functions.call(call.to("+", whole, make.integer(added)));
        });
  }

  /** An interval of a number of units. */
  private static RexNode units(
      Functions functions, Call call, @Nullable String unit, RexNode count) {
    if (unit == null) {
      throw call.undefined();
    }
    DatetimeField field = DatetimeField.of(unit);
    String length =
        field == DatetimeField.QUARTER ? "3 months" : "1 " + field.name().toLowerCase(Locale.ROOT);
    RexNode one =
        functions
            .coercion()
            .literals()
            .interval(IntervalLiterals.parse(call.place().getParserPosition(), length), false);
    return functions.call(
        call.to(
            "*",
            one,
            functions.coercion().like(count, functions.make().type(DataType.INTEGER, false))));
  }

  /** Arguments: width, time [, zone] [, origin] [, offset]; or width, integer [, offset]. */
  private static RexNode bucket(Functions functions, Call call) {
    Coercion coercion = functions.coercion();
    List<RexNode> arguments = new ArrayList<>(call.arguments());
    int last = call.size() - 1;
    RelDataType interval = functions.make().type(DataType.INTERVAL_MICROS, false);
    if (last > 2 && isPlainNull(call.get(last - 1)) && !Casts.isMoment(call.type(last))) {
      // A NULL before the offset only skips the origin, as in TimescaleDB.
      arguments.remove(last - 1);
      arguments.add(coercion.like(arguments.removeLast(), interval));
    }
    if (last > 0 && !call.type(0).isNumeric() && !call.type(1).isNumeric()) {
      arguments.set(0, coercion.like(call.get(0), interval));
      if (Expressions.isFlexible(call.get(1))) {
        arguments.set(1, coercion.convert(call.get(1), DataType.TIMESTAMP));
      }
      for (int i = 2; i < arguments.size(); i++) {
        // The zone comes first, the origin after a zone, and the offset after an origin.
        RelDataType type =
            Casts.isMoment(typeOf(arguments.get(i - 1))) ? interval : arguments.get(1).getType();
        RexNode given = arguments.get(i);
        arguments.set(i, i == 2 ? coercion.resolved(given) : coercion.like(given, type));
      }
    }
    return functions.declared(new Call(call.name(), arguments, call.place()));
  }

  private static boolean isPlainNull(RexNode value) {
    return RexLiteral.isNullLiteral(value) && Expressions.isFlexible(value);
  }

  /** The parts of a moment in a zone, which is the session's unless it is given. */
  private static @Nullable RexNode moment(Functions functions, Call call) {
    int parts = 6;
    if (call.size() != parts && call.size() != parts + 1) {
      return null;
    }
    RexNode local =
        functions.call(
            new Call("MAKE_TIMESTAMP", call.arguments().subList(0, parts), call.place()));
    if (call.size() > parts) {
      // In the text of a moment a bare offset has the sign of ISO 8601.
      RexNode text = functions.call(call.to("||", local, functions.make().text(" ")));
      local = functions.call(call.to("||", text, call.get(parts)));
    }
    return functions.coercion().convert(local, DataType.TIMESTAMP_TZ);
  }

  /**
   * Arguments: the ends of two periods; the second of each may be its length. A period holds its
   * first moment and not its last, and one without length is a moment.
   *
   * @param needsLaterEnd whether the result is NULL if the period that does not begin first has an
   *     unknown end, and does not begin inside the other
   */
  private static RexNode overlaps(Functions functions, Call call, boolean needsLaterEnd) {
    Expressions make = functions.make();
    List<RexNode> given = new ArrayList<>(call.arguments());
    for (int end = 1; end < given.size(); end += 2) {
      DataType type = typeOf(given.get(end));
      if (Parameters.isAnyInterval(type)) {
        given.set(end, functions.call(call.to("+", given.get(end - 1), given.get(end))));
      }
    }
    List<RexNode> ends =
        new CommonTypes(functions.coercion()).unify(given, "OVERLAPS", call.place());
    ends.forEach(end -> Expressions.repeatable(end, call.place()));
    Comparisons comparisons = new Comparisons(functions.coercion());
    BinaryOperator<RexNode> before =
        (left, right) -> comparisons.compare(SqlKind.LESS_THAN, left, right, call.place());
    List<RexNode> starts = new ArrayList<>();
    List<RexNode> stops = new ArrayList<>();
    for (int first = 0; first < ends.size(); first += 2) {
      RexNode reversed = before.apply(ends.get(first + 1), ends.get(first));
      starts.add(functions.call(call.to("LEAST", ends.get(first), ends.get(first + 1))));
      stops.add(
          make.choice(
              List.of(reversed, make.not(reversed)),
              List.of(
                  ends.get(first),
                  ends.get(first + 1),
                  make.builder().makeNullLiteral(ends.get(first).getType()))));
    }
    // It is NULL for a period whose unknown end leaves the result open, and otherwise true.
    IntFunction<RexNode> decides =
        period ->
            needsLaterEnd
                ? make.when(
                    make.test(SqlStdOperatorTable.IS_NOT_NULL, stops.get(period)), make.truth(true))
                : make.truth(true);
    IntFunction<RexNode> beginsInside =
        later ->
            make.and(
                List.of(
                    before.apply(starts.get(1 - later), starts.get(later)),
                    make.or(
                        List.of(
                            before.apply(starts.get(later), stops.get(1 - later)),
                            make.not(decides.apply(later))))));
    RexNode together =
        comparisons.compare(SqlKind.EQUALS, starts.get(0), starts.get(1), call.place());
    return make.or(
        List.of(
            make.and(List.of(together, decides.apply(0), decides.apply(1))),
            beginsInside.apply(0),
            beginsInside.apply(1)));
  }

  /** {@code FLOOR(moment TO unit)} and its kin, which also round numbers. */
  private static Form toUnit(String function) {
    return (functions, call) ->
        call.size() == 2
            ? functions.call(call.to(function, call.get(1), call.get(0)))
            : ValueForms.rounded(functions, call);
  }

  /** The time of day with the session's offset. */
  private static RexNode currentTime(Functions functions, Call call) {
    return functions
        .coercion()
        .convert(functions.call(call.renamed("CURRENT_TIMESTAMP")), DataType.TIMETZ);
  }

  /** {@code CURRENT_TIMESTAMP(3)} and its kin. */
  private static @Nullable RexNode withPrecision(Functions functions, Call call) {
    if (!(Literals.inspect(call.get(0)) instanceof Number digits)
        || !Casts.isInteger(call.type(0))) {
      return null;
    }
    RexNode now = functions.declared(call.to(call.name()));
    int precision = Math.clamp(digits.intValue(), 0, DatetimeField.MAX_SCALE);
    return functions
        .coercion()
        .convert(now, new DataType(typeOf(now).kind(), precision, 0, null, null));
  }

  /**
   * Whether a value is computed from an infinite constant, as in {@code COALESCE(valid_to,
   * 'infinity')}.
   */
  private static boolean mentionsInfinity(RexNode value) {
    return value instanceof RexCall call
        && (call.getOperator() instanceof ConstantOperator known
            ? known.constant().value() instanceof Long moment
                && Infinity.is(known.constant().type().kind(), moment)
            : call.getOperands().stream().anyMatch(DatetimeForms::mentionsInfinity));
  }
}

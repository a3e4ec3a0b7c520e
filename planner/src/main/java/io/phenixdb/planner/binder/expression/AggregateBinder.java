package io.phenixdb.planner.binder.expression;

import io.phenixdb.planner.binder.scope.AggregateUse;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.OrderKey;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Call;
import io.phenixdb.planner.binder.value.CommonTypes;
import io.phenixdb.planner.binder.value.Comparisons;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.FixedScales;
import io.phenixdb.planner.binder.value.Functions;
import io.phenixdb.planner.binder.value.OverloadResolver;
import io.phenixdb.planner.binder.value.Rows;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.logical.operator.Registry;
import io.phenixdb.planner.logical.scalar.ConstantFolder;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlJsonConstructorNullClause;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlJsonArrayAggAggFunction;
import org.apache.calcite.sql.fun.SqlJsonObjectAggAggFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** Binds one call of an aggregate function, which may expand to several aggregates. */
final class AggregateBinder {
  private static final Set<String> HYPOTHETICAL =
      Set.of("RANK", "DENSE_RANK", "PERCENT_RANK", "CUME_DIST");
  private static final Set<String> OF_OBJECTS =
      Set.of(
          "JSON_OBJECT_AGG",
          "JSONB_OBJECT_AGG",
          "JSON_OBJECT_AGG_STRICT",
          "JSONB_OBJECT_AGG_STRICT",
          "JSON_OBJECTAGG");
  private static final Set<String> ORDERED_SET = Set.of("PERCENTILE_CONT", "PERCENTILE_DISC");

  /** The sum of ten billion such numbers still fits a DECIMAL. */
  private static final int MAX_SUMMED_DIGITS = 28;

  private final ExpressionBinder binder;
  private final Expressions make;
  private final AggregateSyntax syntax;
  private final Scope scope;
  private final Map<RexNode, RexNode> volatileInputs = new HashMap<>();
  private final @Nullable Function<AggregateUse, RexNode> overWindow;
  private final List<RexNode> arguments;
  private final List<OrderKey> order;
  private final @Nullable RexNode filter;

  /** An aggregate over the groups of a query. */
  AggregateBinder(ExpressionBinder binder, AggregateSyntax syntax, Scope scope) {
    this(binder, syntax, scope, null);
  }

  /**
   * An aggregate.
   *
   * @param overWindow gives the result of a plain aggregate with OVER; null without OVER
   */
  AggregateBinder(
      ExpressionBinder binder,
      AggregateSyntax syntax,
      Scope scope,
      @Nullable Function<AggregateUse, RexNode> overWindow) {
    this.binder = binder;
    this.make = binder.make();
    this.syntax = syntax;
    this.scope = scope;
    this.overWindow = overWindow;
    if (binder.javaCalls().kindOf(syntax.call()) != null
        && !binder.userFunctions().isAggregate(syntax.call(), scope)) {
      JavaCalls.requirePositional(syntax.call());
    }
    Scope inner = overWindow == null ? scope.in(Clause.AGGREGATE) : scope;
    this.arguments =
        syntax.isOfAllRows()
                && (syntax.name().equals("COUNT")
                    || binder.userFunctions().isAggregate(syntax.call(), scope))
            ? List.of()
            : binder.bind(syntax.arguments(), inner);
    this.order =
        syntax.order().stream()
            .map(key -> OrderKey.of(key, node -> binder.value(node, inner)))
            .toList();
    this.filter =
        syntax.filter() == null ? null : binder.condition(syntax.filter(), inner, "FILTER");
  }

  /** An aggregate belongs to the innermost query whose columns it names. */
  private RexNode computed(AggregateUse use) {
    if (overWindow != null) {
      return overWindow.apply(use);
    }
    Algebra algebra = binder.algebra();
    ImmutableBitSet read = algebra.columnsOf(use.inputs()).union(algebra.columnsOf(arguments));
    Scope owner = scope.ownerOf(read);
    boolean nested =
        algebra.columnsOf(List.copyOf(owner.level().aggregates().values())).intersects(read);
    (nested ? Clause.AGGREGATE : owner.clause()).requireAggregates(syntax.call());
    return owner
        .level()
        .aggregates()
        .computeIfAbsent(withOwnCalls(use, owner), _ -> algebra.newColumn(use.type()));
  }

  /**
   * Aggregates share equal arguments, but not volatile ones. A sort key may still repeat an item of
   * the select list.
   */
  private AggregateUse withOwnCalls(AggregateUse use, Scope owner) {
    if (use.function() == AggregateFunction.GROUPING
        || (owner.clause() == Clause.ORDER_BY && owner.level().aggregates().containsKey(use))) {
      return use;
    }
    UnaryOperator<RexNode> own =
        value ->
            RexUtil.isDeterministic(value)
                ? value
                : volatileInputs.computeIfAbsent(
                    value,
                    _ ->
                        owner.level().aggregates().keySet().stream()
                                .anyMatch(other -> other.inputs().contains(value))
                            ? make.builder().makeVolatile(value)
                            : value);
    return new AggregateUse(
        use.function(),
        use.arguments().stream().map(own).toList(),
        use.distinct(),
        use.filter() == null ? null : own.apply(use.filter()),
        use.order().stream().map(key -> key.with(own.apply(key.value()))).toList(),
        use.type(),
        use.registered());
  }

  RexNode bind() {
    String name = syntax.name();
    if (binder.userFunctions().isAggregate(syntax.call(), scope)) {
      return ofUser();
    }
    RegisteredFunction.Kind registered = binder.javaCalls().kindOf(syntax.call());
    if (registered == RegisteredFunction.Kind.AGGREGATE) {
      return ofJava();
    }
    if (syntax.within() && HYPOTHETICAL.contains(name)) {
      return hypotheticalRank();
    }
    if (!AggregateSyntax.isAggregate(syntax.call())) {
      boolean window = Registry.WINDOWS.has(name);
      if (!window && registered == null && !Functions.has(name)) {
        throw OverloadResolver.undefined(name, arguments, syntax.call(), null);
      }
      throw error(
          SqlState.WRONG_OBJECT_TYPE,
          window
              ? "window function %s requires an OVER clause"
              : "%s is not an aggregate or window function");
    }
    return switch (name) {
      case "COUNT" -> count();
      case "SUM" -> sum();
      case "AVG" -> average();
      case "VARIANCE", "VAR_SAMP", "VAR_POP", "STDDEV", "STDDEV_SAMP", "STDDEV_POP" ->
          variance(name);
      case "XMLAGG", "RANGE_AGG", "RANGE_INTERSECT_AGG" ->
          binder.call("$" + name, syntax.call(), plain("ARRAY_AGG", arguments));
      case "JSON_AGG", "JSON_AGG_STRICT", "JSONB_AGG_STRICT", "JSONB_AGG", "JSON_ARRAYAGG" ->
          json("_ARRAY_OF", 1);
      case "JSON_OBJECT_AGG",
          "JSONB_OBJECT_AGG",
          "JSON_OBJECT_AGG_STRICT",
          "JSONB_OBJECT_AGG_STRICT",
          "JSON_OBJECTAGG" ->
          json("_OBJECT_OF", 2);
      case "ARRAY_AGG" -> plain(name, arguments, arrayType());
      case "STRING_AGG", "LISTAGG" -> plain(name, texts());
      case "MODE" ->
          plain(
              name, arguments.isEmpty() ? order.stream().map(OrderKey::value).toList() : arguments);
      default -> ORDERED_SET.contains(name) ? percentiles() : plain(name, arguments);
    };
  }

  private DatabaseException error(SqlState state, String format) {
    return StatementErrors.at(syntax.call(), state, format.replace("%s", syntax.lowerCaseName()));
  }

  private OverloadResolver.Resolved<AggregateFunction> resolve(String name, List<RexNode> values) {
    return new OverloadResolver(binder.coercion())
        .resolve(name, Registry.AGGREGATES.named(name), values, syntax.call());
  }

  private RexNode plain(String name, List<RexNode> values) {
    return plain(name, values, null);
  }

  /**
   * PostgreSQL collects VARCHAR values in an array of that type. A VARCHAR without a length would
   * be shown as TEXT, so it gets the largest one. Null for the declared result type.
   */
  private @Nullable RelDataType arrayType() {
    DataType element =
        arguments.size() == 1 ? Expressions.typeOf(arguments.getFirst()) : DataType.NULL;
    if (element.kind() != TypeKind.VARCHAR || element.precision() == DataType.UNBOUNDED) {
      return null;
    }
    DataType unlimited =
        DataType.varchar(Math.max(element.precision(), CommonTypes.LONGEST_VARCHAR.precision()));
    return make.arrayOf(make.type(unlimited, true));
  }

  /** The arguments, with each CHAR as a text without its padding. */
  private List<RexNode> texts() {
    return arguments.stream().map(binder.coercion().padding()::asText).toList();
  }

  /** An aggregate of the registry, with another result type unless that is null. */
  private RexNode plain(String name, List<RexNode> values, @Nullable RelDataType type) {
    OverloadResolver.Resolved<AggregateFunction> resolved = resolve(name, values);
    AggregateFunction function = resolved.overload().function();
    if (function == AggregateFunction.GROUPING) {
      return computed(
          new AggregateUse(
              function,
              resolved.arguments(),
              false,
              null,
              List.of(),
              make.type(resolved.type(), false)));
    }
    RexNode condition =
        syntax.ignoreNulls() ? and(filter, isKnown(resolved.arguments().getFirst())) : filter;
    List<RexNode> inputs = guarded(resolved.arguments());
    RexNode result =
        computed(
            new AggregateUse(
                function,
                inputs,
                syntax.isDistinct(),
                condition,
                orderOf(function, inputs.getFirst()),
                make.type(Objects.requireNonNullElse(type, resolved.type()), true)));
    boolean counts =
        function == AggregateFunction.REGR_COUNT
            || function == AggregateFunction.APPROX_COUNT_DISTINCT;
    return counts
        ? make.coalesce(
            List.of(result, binder.coercion().convert(make.integer(0), DataType.BIGINT)))
        : result;
  }

  /**
   * The sort keys that the result depends on. Those of MODE choose among equally frequent values.
   */
  private List<OrderKey> orderOf(AggregateFunction function, RexNode input) {
    if (function == AggregateFunction.MODE && arguments.isEmpty() && overWindow == null) {
      return List.of(order.getFirst().with(input));
    }
    return function.isOrderSensitive() ? orderOf(input) : List.of();
  }

  /** As in PostgreSQL, distinct arguments come in their order unless another is asked for. */
  private List<OrderKey> orderOf(RexNode input) {
    // The keys and the values of an object are collected apart, and must stay in step.
    boolean sorts =
        order.isEmpty()
            && syntax.isDistinct()
            && overWindow == null
            && !OF_OBJECTS.contains(syntax.name());
    return sorts ? List.of(new OrderKey(input, false, false)) : order;
  }

  private void refuseWithinGroup() {
    if (syntax.within()) {
      throw error(
          SqlState.UNDEFINED_FUNCTION,
          "%s is no ordered-set aggregate, so it cannot have WITHIN GROUP");
    }
  }

  private RexNode ofJava() {
    refuseWithinGroup();
    OverloadResolver.Resolved<RegisteredFunction> resolved =
        binder.javaCalls().resolve(syntax.call(), arguments);
    return computed(
        new AggregateUse(
            AggregateFunction.REGISTERED,
            guarded(resolved.arguments()),
            syntax.isDistinct(),
            syntax.ignoreNulls() ? and(filter, isKnown(resolved.arguments().getFirst())) : filter,
            order,
            resolved.type(),
            resolved.overload().function()));
  }

  private RexNode ofUser() {
    refuseWithinGroup();
    UserAggregates aggregate =
        new UserAggregates(
            binder, binder.userFunctions().aggregate(syntax.bare(), scope), syntax.call());
    return aggregate.result(
        aggregate.converted(arguments),
        row ->
            computed(
                new AggregateUse(
                    AggregateFunction.ARRAY_AGG,
                    guarded(List.of(row)),
                    syntax.isDistinct(),
                    filter,
                    orderOf(row),
                    make.type(make.arrayOf(row.getType()), true))));
  }

  private RexNode sum() {
    if (arguments.size() == 1 && Expressions.typeOf(arguments.getFirst()).equals(DataType.MONEY)) {
      RexNode amount = binder.coercion().convert(arguments.getFirst(), DataType.NUMERIC);
      return binder.coercion().convert(plain("SUM", List.of(amount)), DataType.MONEY);
    }

    RexNode sum = plain("SUM", durations());
    return Expressions.typeOf(arguments.getFirst()).kind() == TypeKind.REAL
        ? binder.coercion().convert(sum, DataType.REAL)
        : sum;
  }

  /** In PostgreSQL the hours of a sum do not carry into days, which only INTERVAL can show. */
  private RexNode duration(RexNode value) {
    return Casts.isInterval(Expressions.typeOf(value))
        ? binder.coercion().convert(value, DataType.INTERVAL)
        : value;
  }

  private List<RexNode> durations() {
    return arguments.stream().map(this::duration).toList();
  }

  /** The mean of exact numbers is their sum divided as a NUMERIC. */
  private RexNode average() {
    if (fixedTerms() instanceof RexNode terms) {
      return binder.call(
          "/",
          syntax.call(),
          plain("SUM", arguments),
          count(guarded(List.of(terms)), false, filter));
    }
    DataType type =
        arguments.size() == 1 ? Expressions.typeOf(arguments.getFirst()) : DataType.NULL;
    boolean exact =
        Casts.isInteger(type)
            || (type.kind() == TypeKind.DECIMAL && type.precision() <= MAX_SUMMED_DIGITS);
    if (!exact) {
      return plain("AVG", durations());
    }
    if (!RexUtil.isDeterministic(arguments.getFirst())) {
      return plain(
          "AVG", List.of(binder.coercion().convert(arguments.getFirst(), DataType.NUMERIC)));
    }
    return binder.call(
        "/",
        syntax.call(),
        binder.coercion().convert(plain("SUM", arguments), DataType.NUMERIC),
        count());
  }

  private RexNode variance(String name) {
    RexNode exact =
        arguments.size() == 1
            ? new ExactVariances(
                    binder,
                    syntax.call(),
                    (part, value) -> part.equals("COUNT") ? count() : plain(part, List.of(value)))
                .bind(name, arguments.getFirst(), syntax.isDistinct())
            : null;
    return exact != null ? exact : plain(name, arguments);
  }

  /**
   * The argument as a DECIMAL if it is a NUMERIC choice whose sum is computed as one; else null.
   */
  private @Nullable RexNode fixedTerms() {
    if (arguments.size() != 1 || overWindow != null || syntax.isDistinct()) {
      return null;
    }
    RexNode given = arguments.getFirst();
    RexNode fixed = new FixedScales(binder.coercion()).ofAnyScale(given);
    return fixed.equals(given)
            || !Expressions.typeOf(fixed).isNumeric()
            || !RexUtil.isDeterministic(given)
        ? null
        : fixed;
  }

  /** FILTER may be there to keep an argument from failing, so only its rows compute them. */
  private List<RexNode> guarded(List<RexNode> values) {
    RexNode condition = filter;
    return values.stream()
        .map(value ->
            condition == null || !(value instanceof RexCall) || ConstantFolder.isValue(value)
                ? value
                : make.when(condition, value))
        .toList();
  }

  private RexNode count() {
    if (arguments.isEmpty() && !syntax.isOfAllRows()) {
      throw error(SqlState.WRONG_OBJECT_TYPE, "%s(*) must be used to count all rows");
    }
    List<RexNode> values = arguments.stream().map(binder.coercion()::resolved).toList();
    if (values.size() > 1) {
      return count(
          List.of(binder.rows().row(values)),
          syntax.isDistinct(),
          and(filter, make.and(values.stream().map(this::isKnown).toList())));
    }
    boolean everyRow =
        !syntax.isDistinct()
            && values.stream().noneMatch(value -> value.getType().isNullable())
            && values.stream()
                .noneMatch(
                    value -> value instanceof RexCall && Expressions.typeOf(value).row() == null);
    return count(everyRow ? List.of() : guarded(values), syntax.isDistinct(), filter);
  }

  private RexNode count(List<RexNode> values, boolean distinct, @Nullable RexNode condition) {
    return computed(
        new AggregateUse(
            values.isEmpty() ? AggregateFunction.COUNT_ROWS : AggregateFunction.COUNT,
            values,
            distinct,
            condition,
            List.of(),
            make.type(DataType.BIGINT, false)));
  }

  /** The values are collected in arrays, which become JSON at the end. */
  private RexNode json(String suffix, int arity) {
    if (arguments.size() != arity) {
      throw OverloadResolver.undefined(syntax.name(), arguments, syntax.call(), null);
    }
    SqlJsonConstructorNullClause nulls =
        switch (syntax.call().getOperator()) {
          case SqlJsonArrayAggAggFunction array -> array.getNullClause();
          case SqlJsonObjectAggAggFunction object -> object.getNullClause();
          default ->
              syntax.name().endsWith("_STRICT")
                  ? SqlJsonConstructorNullClause.ABSENT_ON_NULL
                  : SqlJsonConstructorNullClause.NULL_ON_NULL;
        };
    List<RexNode> members = new ArrayList<>(arguments);
    DataType name = Expressions.typeOf(duration(members.getFirst()));
    if (arity == 2 && (name.layout() == Layout.DOUBLE || name.is(ExtendedKind.INTERVAL))) {
      members.set(0, binder.coercion().convert(members.getFirst(), DataType.VARCHAR));
    }
    List<RexNode> operands = new ArrayList<>();
    members.forEach(argument ->
        operands.add(
            plain(
                "ARRAY_AGG",
                List.of(
                    Rows.names(argument).isEmpty()
                        ? argument
                        : binder.call("TO_JSON", syntax.call(), argument)))));
    operands.add(make.truth(nulls == SqlJsonConstructorNullClause.NULL_ON_NULL));
    return binder
        .functions()
        .call(
            new Call(
                (syntax.name().startsWith("JSONB") ? "JSONB" : "JSON") + suffix,
                operands,
                syntax.call()));
  }

  /** One percentile, or an array of them for an array of fractions. */
  private RexNode percentiles() {
    if (!syntax.within() || order.size() != 1 || arguments.size() != 1) {
      throw error(
          syntax.within() ? SqlState.UNDEFINED_FUNCTION : SqlState.WRONG_OBJECT_TYPE,
          "write %s(fraction) WITHIN GROUP (ORDER BY value)");
    }
    return percentiles(arguments.getFirst());
  }

  private RexNode percentiles(RexNode given) {
    List<RexNode> fractions = make.elements(given);
    if (fractions == null) {
      return percentile(given);
    }
    List<RexNode> results = fractions.stream().map(this::percentiles).toList();
    return make.array(
        results.isEmpty() ? order.getFirst().value().getType() : results.getFirst().getType(),
        results);
  }

  private RexNode percentile(RexNode fraction) {
    OverloadResolver.Resolved<AggregateFunction> resolved =
        resolve(syntax.name(), List.of(fraction, duration(order.getFirst().value())));
    if (RexLiteral.isNullLiteral(fraction)) {
      return make.builder().makeNullLiteral(resolved.type());
    }
    return computed(
        new AggregateUse(
            resolved.overload().function(),
            resolved.arguments().subList(0, 1),
            false,
            filter,
            List.of(order.getFirst().with(resolved.arguments().get(1))),
            make.type(resolved.type(), true)));
  }

  /** The rank that a row with the arguments as its values would have. */
  private RexNode hypotheticalRank() {
    if (order.size() != arguments.size()) {
      throw error(
          SqlState.UNDEFINED_FUNCTION, "%s needs one argument for each key of WITHIN GROUP");
    }
    SqlNode place = syntax.call();
    RexNode one = make.integer(1);
    RexNode before = and(filter, precedes(0, syntax.name().equals("CUME_DIST")));
    if (syntax.name().equals("DENSE_RANK")) {
      return binder.call(
          "+",
          place,
          count(
              List.of(binder.rows().row(order.stream().map(OrderKey::value).toList())),
              true,
              before),
          one);
    }
    RexNode rows = count(List.of(), false, before);
    RexNode all = binder.coercion().convert(count(List.of(), false, filter), DataType.DOUBLE);
    return switch (syntax.name()) {
      case "RANK" -> binder.call("+", place, rows, one);
      case "CUME_DIST" ->
          binder.call(
              "/", place, binder.call("+", place, rows, one), binder.call("+", place, all, one));
      default -> binder.call("/", place, rows, binder.call("GREATEST", place, all, one));
    };
  }

  /** Whether a row sorts before the arguments, judged by the keys from one on. */
  private RexNode precedes(int index, boolean orEqual) {
    if (index == order.size()) {
      return make.truth(orEqual);
    }
    OrderKey key = order.get(index);
    Comparisons.Pair pair =
        binder
            .comparisons()
            .comparable(SqlKind.LESS_THAN, key.value(), arguments.get(index), syntax.call());
    RexNode byValue =
        binder
            .comparisons()
            .compare(
                key.descending() ? SqlKind.GREATER_THAN : SqlKind.LESS_THAN,
                pair.left(),
                pair.right(),
                syntax.call());
    RexNode byNull =
        make.and(
            List.of(
                make.not(isKnown(key.nullsFirst() ? pair.left() : pair.right())),
                isKnown(key.nullsFirst() ? pair.right() : pair.left())));
    RexNode tied =
        binder
            .comparisons()
            .compare(SqlKind.IS_NOT_DISTINCT_FROM, pair.left(), pair.right(), syntax.call());
    return make.or(List.of(byValue, byNull, make.and(List.of(tied, precedes(index + 1, orEqual)))));
  }

  private RexNode isKnown(RexNode value) {
    return make.test(SqlStdOperatorTable.IS_NOT_NULL, value);
  }

  private RexNode and(@Nullable RexNode first, RexNode second) {
    return first == null ? second : make.and(List.of(first, second));
  }
}

package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.executor.operator.ScanKeys.NameFilter;
import io.phenixdb.executor.operator.join.CatalogJoinOperator;
import io.phenixdb.executor.operator.join.CatalogJoinOperator.First;
import io.phenixdb.executor.operator.join.HashJoinOperator;
import io.phenixdb.executor.operator.scan.SystemScanOperator;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Passes the conditions and join keys of catalog queries to their scans. The conditions are still
 * evaluated above them.
 */
record CatalogLookups(ExpressionCompiler expressions) {
  /** How psql asks for one name. */
  private static final Pattern ONE_NAME = Pattern.compile("\\^\\((\\w+)\\)\\$");

  private static final Pattern SCHEMA_COLUMN = Pattern.compile("nspname|.*namespace");
  private static final Pattern OBJECT_COLUMN =
      Pattern.compile(".*(name|oid|relid|typid|objid|parent)");

  /** What the conditions of a plan narrow its rows to. */
  private enum Selects {
    ANYTHING,
    KIND,
    SCHEMA,
    OBJECT
  }

  Operator scan(PhysicalPlan.SystemScan scan, Expression condition, ReadColumns read) {
    return new SystemScanOperator(scan, keys(condition), read.positions());
  }

  /** Whether a plan is the scan of a system table, with or without a filter. */
  static boolean isScan(PhysicalPlan plan) {
    return (plan instanceof PhysicalPlan.Filter filter ? filter.input() : plan)
        instanceof PhysicalPlan.SystemScan;
  }

  Operator join(PhysicalPlan.HashJoin plan, HashJoinOperator join) {
    if (!readsOnlyCatalog(plan) || !hasScan(plan)) {
      return join;
    }
    Selects left = sideSelects(plan.left());
    boolean keepsLeft = plan.kind() == JoinKind.LEFT || plan.kind() == JoinKind.ANTI;
    Selects right = keepsLeft ? Selects.ANYTHING : sideSelects(plan.right());
    boolean leftFirst =
        keepsLeft
            || isOneSchema(plan.left())
            || (left.compareTo(right) > 0 && !isOneSchema(plan.right()));
    First first = leftFirst ? First.LEFT : First.RIGHT;
    return new CatalogJoinOperator(
        join,
        first,
        left == Selects.OBJECT || right == Selects.OBJECT,
        Stream.concat(plan.leftKeys().stream(), plan.rightKeys().stream())
            .allMatch(CatalogLookups::isRepeatable));
  }

  /**
   * Whether a plan only looks up schemas. It comes first, since many schemas may have an object of
   * one name.
   */
  private boolean isOneSchema(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> isOneSchema(project.input());
      case PhysicalPlan.Filter filter ->
          filter.input() instanceof PhysicalPlan.SystemScan scan
              && scan.table().equals("pg_namespace")
              && selects(filter) == Selects.SCHEMA;
      default -> false;
    };
  }

  private static boolean readsOnlyCatalog(PhysicalPlan plan) {
    return plan.inputs().isEmpty()
        ? plan instanceof PhysicalPlan.SystemScan || plan instanceof PhysicalPlan.Values
        : plan.inputs().stream().allMatch(CatalogLookups::readsOnlyCatalog);
  }

  /** Whether an expression can be evaluated twice. */
  private static boolean isRepeatable(Expression key) {
    return switch (key) {
      case Expression.Column _, Expression.Constant _ -> true;
      case Expression.Cast cast -> isRepeatable(cast.operand());
      case Expression.Call call ->
          call.function() instanceof CatalogFunction
              && call.arguments().stream().allMatch(CatalogLookups::isRepeatable);
      default -> false;
    };
  }

  private static boolean hasScan(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.SystemScan
        || plan.inputs().stream().anyMatch(CatalogLookups::hasScan);
  }

  /** The side of a join that reads no table lists its keys itself. */
  private Selects sideSelects(PhysicalPlan side) {
    return hasScan(side) ? selects(side) : Selects.OBJECT;
  }

  private Selects selects(PhysicalPlan plan) {
    Stream<Selects> parts =
        plan instanceof PhysicalPlan.Filter filter
                && filter.input() instanceof PhysicalPlan.SystemScan scan
            ? keys(filter.condition()).keySet().stream()
                .map(column -> selects(scan.columns().get(column).name()))
            : plan.inputs().stream().map(this::selects);
    return parts.max(Comparator.naturalOrder()).orElse(Selects.ANYTHING);
  }

  private static Selects selects(String column) {
    return SCHEMA_COLUMN.matcher(column).matches()
        ? Selects.SCHEMA
        : OBJECT_COLUMN.matcher(column).matches() ? Selects.OBJECT : Selects.KIND;
  }

  private Map<Integer, Function<ExecutionContext, ScanKeys>> keys(Expression condition) {
    Map<Integer, Function<ExecutionContext, ScanKeys>> keys = new HashMap<>();
    if (condition instanceof Expression.InList in && !in.negated()) {
      addValues(keys, in.operand(), in.values());
    } else if (condition instanceof Expression.Call call) {
      List<Expression> arguments = call.arguments();
      if (call.function() == LogicOperator.AND) {
        arguments.forEach(each ->
            keys(each)
                .forEach((column, more) ->
                    keys.merge(
                        column,
                        more,
                        (a, b) -> context -> a.apply(context).narrower(b.apply(context)))));
      } else if (call.function() == LogicOperator.OR) {
        keys.putAll(anyOf(arguments));
      } else if (call.function() == ArrayFunction.ARRAY_CONTAINS) {
        addElements(keys, arguments.getLast(), arguments.getFirst());
      } else if (call.function() == LogicOperator.EQUAL) {
        addValues(keys, arguments.getFirst(), List.of(arguments.getLast()));
        addValues(keys, arguments.getLast(), List.of(arguments.getFirst()));
      } else if (call.function() == PatternFunction.LIKE) {
        addPattern(
            keys,
            arguments,
            texts -> NameFilter.like(texts.getFirst(), texts.size() > 1 ? texts.getLast() : "\\"));
      } else if (call.function() == PatternFunction.REGEXP_LIKE) {
        addPattern(keys, arguments, CatalogLookups::ofRegex);
      }
    }
    return keys;
  }

  /** The keys of the columns that every alternative restricts. */
  private Map<Integer, Function<ExecutionContext, ScanKeys>> anyOf(List<Expression> alternatives) {
    var each = alternatives.stream().map(this::keys).toList();
    Map<Integer, Function<ExecutionContext, ScanKeys>> common = new HashMap<>();
    for (int column : each.getFirst().keySet()) {
      var parts = each.stream().flatMap(keys -> Stream.ofNullable(keys.get(column))).toList();
      if (parts.size() == each.size()) {
        common.put(
            column,
            context -> ScanKeys.union(parts.stream().map(part -> part.apply(context)).toList()));
      }
    }
    return common;
  }

  private void addElements(
      Map<Integer, Function<ExecutionContext, ScanKeys>> keys,
      Expression operand,
      Expression array) {
    if (operand instanceof Expression.Column column
        && array.type().component() instanceof DataType element
        && comparesPlainly(column.type(), element)) {
      Evaluator values = expressions.compile(array);
      if (values.constant()) {
        keys.put(
            column.index(),
            context ->
                ScanKeys.of(
                    element,
                    Stream.ofNullable((Object[]) values.value(context))
                        .flatMap(Arrays::stream)
                        .filter(Objects::nonNull)
                        .toList()));
      }
    }
  }

  private static NameFilter ofRegex(List<String> patternAndFlags) {
    Matcher name = ONE_NAME.matcher(patternAndFlags.getFirst());
    boolean plain =
        patternAndFlags.stream().skip(1).allMatch(flags -> flags.isEmpty() || flags.equals("c"));
    return plain && name.matches() ? NameFilter.exactly(name.group(1)) : NameFilter.like("%", "");
  }

  private void addValues(
      Map<Integer, Function<ExecutionContext, ScanKeys>> keys,
      Expression operand,
      List<Expression> values) {
    add(keys, operand, values, known -> ScanKeys.of(operand.type(), known));
  }

  private void addPattern(
      Map<Integer, Function<ExecutionContext, ScanKeys>> keys,
      List<Expression> arguments,
      Function<List<String>, NameFilter> filter) {
    add(
        keys,
        arguments.getFirst(),
        arguments.subList(1, arguments.size()),
        known ->
            new ScanKeys.Names(known.isEmpty() ? List.of() : List.of(filter.apply(texts(known)))));
  }

  /** Adds the keys of a column that follow from constants of its own kind, leaving out NULL. */
  private void add(
      Map<Integer, Function<ExecutionContext, ScanKeys>> keys,
      Expression operand,
      List<Expression> values,
      Function<List<Object>, ScanKeys> wanted) {
    if (operand instanceof Expression.Column column
        && values.stream().allMatch(value -> comparesPlainly(column.type(), value.type()))) {
      List<Evaluator> constants = expressions.compileAll(values);
      if (constants.stream().allMatch(Evaluator::constant)) {
        keys.put(
            column.index(),
            context ->
                wanted.apply(
                    constants.stream()
                        .flatMap(each -> Stream.ofNullable(each.value(context)))
                        .toList()));
      }
    }
  }

  private static boolean comparesPlainly(DataType column, DataType value) {
    return (isInteger(column) && isInteger(value))
        || (column.kind() == TypeKind.VARCHAR && value.kind() == TypeKind.VARCHAR);
  }

  private static boolean isInteger(DataType type) {
    return type.kind() == TypeKind.BIGINT
        || type.kind() == TypeKind.INTEGER
        || type.kind() == TypeKind.SMALLINT;
  }

  private static List<String> texts(List<Object> values) {
    return values.stream()
        .map(value -> new String((byte[]) value, StandardCharsets.UTF_8))
        .toList();
  }
}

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
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
    SCHEMA,
    OBJECT
  }

  Operator scan(PhysicalPlan.SystemScan scan, Expression condition) {
    return new SystemScanOperator(scan, keys(condition));
  }

  Operator join(PhysicalPlan.HashJoin plan, HashJoinOperator join) {
    if (!readsOnlyCatalog(plan)) {
      return join;
    }
    Selects left = selects(plan.left());
    Selects right =
        plan.kind() == JoinKind.LEFT || plan.kind() == JoinKind.ANTI
            ? Selects.ANYTHING
            : selects(plan.right());
    First first =
        left.compareTo(right) > 0
            ? First.LEFT
            : right == Selects.ANYTHING ? First.NEITHER : First.RIGHT;
    return new CatalogJoinOperator(join, first, left == Selects.OBJECT || right == Selects.OBJECT);
  }

  private static boolean readsOnlyCatalog(PhysicalPlan plan) {
    return plan.inputs().isEmpty()
        ? plan instanceof PhysicalPlan.SystemScan || plan instanceof PhysicalPlan.Values
        : plan.inputs().stream().allMatch(CatalogLookups::readsOnlyCatalog);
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
        : OBJECT_COLUMN.matcher(column).matches() ? Selects.OBJECT : Selects.ANYTHING;
  }

  private Map<Integer, Function<ExecutionContext, ScanKeys>> keys(Expression condition) {
    Map<Integer, Function<ExecutionContext, ScanKeys>> keys = new HashMap<>();
    if (condition instanceof Expression.InList in && !in.negated()) {
      addValues(keys, in.operand(), in.values());
    } else if (condition instanceof Expression.Call call) {
      List<Expression> arguments = call.arguments();
      if (call.function() == LogicOperator.AND) {
        arguments.forEach(each -> keys.putAll(keys(each)));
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
    add(
        keys,
        operand,
        values,
        known ->
            isInteger(operand.type())
                ? new ScanKeys.Numbers(
                    known.stream().map(Long.class::cast).collect(Collectors.toSet()))
                : new ScanKeys.Names(texts(known).stream().map(NameFilter::exactly).toList()));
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

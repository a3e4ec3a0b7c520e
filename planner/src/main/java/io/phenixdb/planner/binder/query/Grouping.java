package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.expression.AllItems;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.expression.SharedRows;
import io.phenixdb.planner.binder.scope.AggregateUse;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Gaps;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.binder.value.SummedChoices;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Retyping;
import io.phenixdb.planner.logical.scalar.ConstantFolder;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** The GROUP BY of one query, and the aggregation that it needs. */
final class Grouping {
  /** As in PostgreSQL. */
  private static final int MAX_GROUPING_SETS = 4_096;

  private final ExpressionBinder binder;
  private final Algebra algebra;
  private final Scope scope;
  private boolean severalSets;

  /** The keys and their columns above the aggregation. A column of FROM keeps its id. */
  private final Map<RexNode, RexInputRef> keys = new LinkedHashMap<>();

  private List<Set<RexNode>> sets = List.of(new HashSet<>());

  /** The position in the select list by which each key was first named. */
  private final Map<RexNode, Integer> firstItems = new HashMap<>();

  /** The keys for other items with the same expressions, by position. A set may have only one. */
  private final Map<Integer, RexInputRef> copies = new HashMap<>();

  /** The expressions of those keys. */
  private final Map<RexNode, RexNode> copied = new HashMap<>();

  Grouping(ExpressionBinder binder, Scope scope) {
    this.binder = binder;
    this.algebra = binder.algebra();
    this.scope = scope;
  }

  /** Whether a GROUP BY has several grouping sets, in which keys may be NULL. */
  static boolean hasSets(@Nullable List<SqlNode> elements) {
    return elements != null
        && elements.stream()
            .anyMatch(element ->
                switch (element.getKind()) {
                  case ROLLUP, CUBE, GROUPING_SETS -> true;
                  case GROUP_BY_DISTINCT -> hasSets(((SqlCall) element).getOperandList());
                  default -> false;
                });
  }

  void bindKeys(@Nullable SqlNodeList elements, SelectList list) {
    if (elements == null) {
      return;
    }
    if (elements.size() == 1 && elements.getFirst() instanceof AllItems) {
      ImmutableBitSet computed = computedColumns();
      list.values().stream()
          .filter(value ->
              !algebra.columnsOf(List.of(value)).isEmpty()
                  && !algebra.columnsOf(List.of(value)).intersects(computed))
          .forEach(value -> sets.getFirst().add(add(value)));
      return;
    }
    severalSets = hasSets(elements);
    sets = product(elements, list, elements);
  }

  private ImmutableBitSet computedColumns() {
    List<RexInputRef> columns = new ArrayList<>(scope.level().aggregates().values());
    columns.addAll(scope.level().windows().values());
    if (scope.level().gaps() instanceof Gaps gaps) {
      columns.addAll(gaps.columns());
    }
    return algebra.columnsOf(columns);
  }

  private List<Set<RexNode>> product(List<SqlNode> elements, SelectList list, SqlNode place) {
    List<Set<RexNode>> product = List.of(new HashSet<>());
    for (SqlNode element : elements) {
      List<Set<RexNode>> factor = sets(element, list);
      requireFewSets((double) product.size() * factor.size(), place);
      product =
          product.stream()
              .flatMap(left -> factor.stream().map(right -> union(List.of(left, right))))
              .toList();
    }
    return product;
  }

  private static Set<RexNode> union(List<Set<RexNode>> parts) {
    return parts.stream().flatMap(Set::stream).collect(Collectors.toCollection(HashSet::new));
  }

  private static void requireFewSets(double count, SqlNode place) {
    if (count > MAX_GROUPING_SETS) {
      throw StatementErrors.at(
          place,
          SqlState.STATEMENT_TOO_COMPLEX,
          "GROUP BY has more than the limit of "
              + MAX_GROUPING_SETS
              + " grouping sets; a CUBE may have 12 elements");
    }
  }

  /** The grouping sets that one element of GROUP BY stands for. */
  private List<Set<RexNode>> sets(SqlNode element, SelectList list) {
    if (element instanceof SqlNodeList several) {
      return product(several, list, element);
    }
    List<SqlNode> operands = element instanceof SqlCall call ? call.getOperandList() : List.of();
    Supplier<List<Set<RexNode>>> parts =
        () -> operands.stream().map(operand -> union(sets(operand, list))).toList();
    return switch (element.getKind()) {
      case ROW -> product(operands, list, element);
      case GROUP_BY_DISTINCT -> product(operands, list, element).stream().distinct().toList();
      case GROUPING_SETS ->
          operands.stream().flatMap(operand -> sets(operand, list).stream()).toList();
      case ROLLUP -> prefixes(parts.get());
      case CUBE -> subsets(parts.get(), element);
      default -> List.of(Set.of(add(ofItsItem(key(element, list), element, list))));
    };
  }

  private static List<Set<RexNode>> prefixes(List<Set<RexNode>> parts) {
    return IntStream.rangeClosed(0, parts.size())
        .mapToObj(length -> union(parts.subList(0, length)))
        .toList();
  }

  private static List<Set<RexNode>> subsets(List<Set<RexNode>> parts, SqlNode place) {
    requireFewSets(Math.pow(2, parts.size()), place);
    return IntStream.range(0, 1 << parts.size())
        .mapToObj(chosen ->
            union(
                IntStream.range(0, parts.size())
                    .filter(i -> (chosen >> i & 1) != 0)
                    .mapToObj(parts::get)
                    .toList()))
        .toList();
  }

  /** A name is a column of FROM before it is an alias of the select list. */
  private RexNode key(SqlNode node, SelectList list) {
    RexNode item = isAlias(node) ? list.named(node) : list.atPosition(node, "GROUP BY");
    RexNode key =
        item != null
            ? item
            : binder.bind(
                node,
                list.visibleIn(scope.in(Clause.GROUP_BY), _ -> true, binder.relations().context()));
    ImmutableBitSet columns = algebra.columnsOf(List.of(key));
    if (columns.intersects(algebra.columnsOf(List.copyOf(scope.level().windows().values())))) {
      Clause.GROUP_BY.requireWindows(node);
    } else if (columns.intersects(computedColumns())) {
      Clause.GROUP_BY.requireAggregates(node);
    }
    return binder.coercion().resolved(key);
  }

  /** In grouping sets, two items of the select list are two keys even if they are equal. */
  private RexNode ofItsItem(RexNode key, SqlNode written, SelectList list) {
    int item = list.values().indexOf(key);
    if (!severalSets || item == list.values().lastIndexOf(key)) {
      return key;
    }
    if (written instanceof SqlNumericLiteral position) {
      item = position.intValue(true) - 1;
    } else if (isAlias(written) && list.named(written) != null) {
      item = list.names().indexOf(((SqlIdentifier) written).getSimple());
    }
    if (!(firstItems.putIfAbsent(key, item) instanceof Integer first) || first == item) {
      return key;
    }
    RexInputRef copy = copies.computeIfAbsent(item, _ -> algebra.newColumn(key.getType()));
    copied.put(copy, key);
    return copy;
  }

  /** A select list whose items read their own keys. */
  SelectList withOwnKeys(SelectList list) {
    List<SelectList.Item> items = new ArrayList<>(list.items());
    copies.forEach((position, key) -> {
      SelectList.Item item = items.get(position);
      items.set(
          position,
          new SelectList.Item(item.name(), key, item.origin(), item.computed(), item.domainId()));
    });
    return new SelectList(items);
  }

  private boolean isAlias(SqlNode node) {
    return node instanceof SqlIdentifier name
        && Namespace.find(scope.names().columns(), name.names.getFirst(), name) == null;
  }

  private RexNode add(RexNode key) {
    keys.computeIfAbsent(
        key,
        _ ->
            key instanceof RexInputRef column
                    && scope.names().hasAny(ImmutableBitSet.of(column.getIndex()))
                ? column
                : algebra.newColumn(binder.make().type(key.getType(), true)));
    return key;
  }

  /** Whether a column is still there after grouping. */
  boolean keeps(RexNode value) {
    return keys.containsKey(value)
        || (value instanceof RexInputRef column && isDetermined(column.getIndex()));
  }

  /** Whether all grouping sets have the primary key of a column's table. */
  private boolean isDetermined(int id) {
    for (Source source : scope.names().sources()) {
      KeyDefinition key = source.table() == null ? null : source.table().primaryKey();
      if (key != null && source.column(id) != null) {
        long tableId = Objects.requireNonNull(source.table()).id();
        boolean determined =
            sets.stream()
                .allMatch(set ->
                    key.columns().stream()
                        .allMatch(ordinal ->
                            set.contains(
                                source.stored(
                                    Objects.requireNonNull(source.table())
                                        .columns()
                                        .get(ordinal)
                                        .name()))));
        if (determined) {
          binder.relations().context().note(names -> names.use(Reference.toPrimaryKey(tableId)));
        }
        return determined;
      }
    }
    return false;
  }

  /** Removes the set-returning functions that keys read, which must run before the aggregation. */
  Map<RexNode, RexInputRef> takeArraysOfKeys(Map<RexNode, RexInputRef> arrays) {
    ImmutableBitSet read = algebra.columnsOf(List.copyOf(keys.keySet()));
    Map<RexNode, RexInputRef> taken = new LinkedHashMap<>(arrays);
    taken.values().removeIf(column -> !read.get(column.getIndex()));
    arrays.keySet().removeAll(taken.keySet());
    return taken;
  }

  /** Turns expressions over some rows into expressions over their groups; 42803 if one is none. */
  UnaryOperator<RexNode> over(Relation rows) {
    RexShuttle replacing =
        new Retyping(binder.make().types()) {
          @Override
          public RexNode visitInputRef(RexInputRef column) {
            return keys.getOrDefault(column, column);
          }

          @Override
          public RexNode visitCall(RexCall call) {
            return keys.containsKey(call) && !ConstantFolder.isValue(call)
                ? keys.get(call)
                : super.visitCall(withKeyTerms(call));
          }

          @Override
          public RexNode visitSubQuery(RexSubQuery subquery) {
            return keys.containsKey(subquery)
                ? keys.get(subquery)
                : readingKeys((RexSubQuery) super.visitSubQuery(subquery), rows);
          }
        };
    return expression -> {
      // A constant is NULL in the sets without it, but only where it is a whole item.
      boolean nulled = sets.size() > 1 && keys.containsKey(expression);
      RexNode replaced = nulled ? keys.get(expression) : expression.accept(replacing);
      for (int id : algebra.columnsOf(List.of(replaced))) {
        int position = rows.ids().indexOf(id);
        if (position >= 0 && !keys.containsKey(rows.column(position))) {
          addDetermined(rows.column(position));
        }
      }
      return replaced;
    };
  }

  /**
   * AND and OR are flat, so a key may be some adjacent operands of one. Those become its column.
   */
  private RexCall withKeyTerms(RexCall call) {
    if (!call.isA(SqlKind.AND) && !call.isA(SqlKind.OR)) {
      return call;
    }
    List<RexNode> terms = new ArrayList<>(call.getOperands());
    keys.keySet().stream()
        .filter(key -> key.getKind() == call.getKind())
        .map(RexCall.class::cast)
        .sorted(Comparator.comparingInt(key -> -key.getOperands().size()))
        .forEach(key -> {
          int size = key.getOperands().size();
          int at = Collections.indexOfSubList(terms, key.getOperands());
          while (at >= 0 && terms.size() > size) {
            terms.subList(at + 1, at + size).clear();
            terms.set(at, keys.get(key));
            at = Collections.indexOfSubList(terms, key.getOperands());
          }
        });
    if (terms.size() == call.getOperands().size()) {
      return call;
    }
    boolean nullable = terms.stream().anyMatch(term -> term.getType().isNullable());
    return call.clone(binder.make().type(call.getType(), nullable), terms);
  }

  /** The subquery of an inlined function computes its arguments, which may be keys. */
  private RexSubQuery readingKeys(RexSubQuery subquery, Relation rows) {
    if (algebra.referencesIn(subquery).stream()
        .allMatch(column -> !rows.ids().contains(column.getIndex()) || keeps(column))) {
      return subquery;
    }
    Map<RexNode, RexInputRef> calls = new HashMap<>(keys);
    calls
        .keySet()
        .removeIf(key ->
            !(key instanceof RexCall)
                || !RexUtil.containsInputRef(key)
                || (sets.size() > 1 && !key.getType().isNullable()));
    return algebra.withOuterColumns(subquery, calls);
  }

  private void addDetermined(RexInputRef column) {
    int id = column.getIndex();
    if (!isDetermined(id)) {
      String name =
          scope.names().sources().stream()
              .filter(source -> source.column(id) != null)
              .map(source ->
                  (source.alias().isEmpty() ? "" : source.alias() + ".")
                      + Objects.requireNonNull(source.column(id)).name())
              .findFirst()
              .orElse("?");
      throw StatementErrors.at(
          scope.level().uses().get(id),
          SqlState.GROUPING_ERROR,
          "column \""
              + name
              + "\" must appear in the GROUP BY clause or be used in an aggregate function");
    }
    keys.put(column, column);
    sets.forEach(set -> set.add(column));
  }

  /** The groups of some rows: the keys, then the aggregates of the query. */
  Relation aggregate(Relation rows) {
    List<RexNode> inputs = new ArrayList<>(keys.keySet());
    List<Integer> ids = new ArrayList<>(keys.values().stream().map(RexInputRef::getIndex).toList());
    List<AggregateCall> calls = new ArrayList<>();
    scope
        .level()
        .aggregates()
        .forEach((use, column) -> {
          calls.add(call(use, inputs));
          ids.add(column.getIndex());
        });
    if (ids.isEmpty()) {
      // Calcite cannot prune the columns of an aggregation that has none.
      RelDataType count = binder.make().type(DataType.BIGINT, false);
      calls.add(
          call(
              new AggregateUse(
                  AggregateFunction.COUNT_ROWS, List.of(), false, null, List.of(), count),
              inputs));
      ids.add(algebra.newColumn(count).getIndex());
    }
    List<RexNode> values = inputs.stream().map(each -> copied.getOrDefault(each, each)).toList();
    RelNode input = inputs.isEmpty() ? rows.rel() : algebra.project(rows, values, null);
    /* An aggregation computes each grouping set once, so repeated sets need further ones. */
    List<Set<ImmutableBitSet>> layers = new ArrayList<>();
    for (Set<RexNode> set : sets) {
      ImmutableBitSet positions = ImmutableBitSet.of(set.stream().map(inputs::indexOf).toList());
      if (layers.stream().allMatch(layer -> layer.contains(positions))) {
        layers.add(new TreeSet<>(ImmutableBitSet.ORDERING));
      }
      layers.stream()
          .filter(layer -> !layer.contains(positions))
          .findFirst()
          .orElseThrow()
          .add(positions);
    }
    Supplier<RelNode> shared =
        layers.size() == 1
            ? null
            : SharedRows.of(input, "grouped", "the input of a repeated grouping set", binder);
    List<RelNode> aggregates =
        layers.stream()
            .map(layer -> aggregation(shared == null ? input : shared.get(), layer, calls))
            .toList();
    return new Relation(
        aggregates.size() == 1 ? aggregates.getFirst() : LogicalUnion.create(aggregates, true),
        ids);
  }

  /**
   * Calcite's rules assume that each key is in some grouping set. If one is not, the set of all
   * keys is computed too, and its rows are dropped.
   */
  private RelNode aggregation(
      RelNode input, Set<ImmutableBitSet> layer, List<AggregateCall> calls) {
    ImmutableBitSet all = ImmutableBitSet.range(keys.size());
    int unused = all.except(ImmutableBitSet.union(layer)).nextSetBit(0);
    SummedChoices choices = new SummedChoices(binder.coercion());
    if (unused < 0) {
      return choices.rewritten(
          LogicalAggregate.create(input, List.of(), all, List.copyOf(layer), calls));
    }
    List<RexNode> inputs = new ArrayList<>(keys.keySet());
    RelDataType bits = binder.make().type(DataType.BIGINT, false);
    AggregateCall absent =
        call(
            new AggregateUse(
                AggregateFunction.GROUPING,
                List.of(inputs.get(unused)),
                false,
                null,
                List.of(),
                bits),
            inputs);
    RelNode groups =
        choices.rewritten(
            LogicalAggregate.create(
                input,
                List.of(),
                all,
                Stream.concat(Stream.of(all), layer.stream()).toList(),
                Stream.concat(calls.stream(), Stream.of(absent)).toList()));
    RexBuilder builder = input.getCluster().getRexBuilder();
    List<RexNode> columns = Plans.columns(groups);
    RexNode wanted =
        builder.makeCall(
            SqlStdOperatorTable.EQUALS,
            columns.removeLast(),
            builder.makeBigintLiteral(BigDecimal.ONE));
    return Plans.project(Plans.filter(groups, List.of(wanted)), columns, null);
  }

  private AggregateCall call(AggregateUse use, List<RexNode> inputs) {
    if (use.function() == AggregateFunction.GROUPING
        && !keys.keySet().containsAll(use.arguments())) {
      throw new DatabaseException(
          SqlState.GROUPING_ERROR,
          "the arguments of GROUPING must be grouping expressions of its query");
    }
    List<Integer> arguments =
        use.arguments().stream().map(argument -> position(argument, inputs)).toList();
    RexNode filter = use.filter();
    int filterPosition =
        filter == null
            ? -1
            : position(binder.make().test(SqlStdOperatorTable.IS_TRUE, filter), inputs);
    List<RelFieldCollation> order =
        use.order().stream().map(key -> key.at(position(key.value(), inputs))).toList();
    return Algebra.aggregateCall(
        use.operator(),
        use.type(),
        arguments,
        use.distinct(),
        filterPosition,
        Ordering.collation(order));
  }

  private static int position(RexNode value, List<RexNode> inputs) {
    if (!inputs.contains(value)) {
      inputs.add(value);
    }
    return inputs.indexOf(value);
  }
}

package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.KeyConjuncts;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexPredicate;
import io.phenixdb.storage.catalog.IndexPredicate.Term;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Plans the predicate of a partial vector or full-text index.
 *
 * <p>A conjunction of comparisons with literals becomes ranges of the compared keys. A key is a
 * column, or an expression in a hidden column that all such indexes share. Any other predicate gets
 * a hidden column of its own.
 */
record IndexPredicatePlanner(DdlScope scope, TableDraft draft) {
  IndexPredicate plan(SqlNode written) {
    SqlNode condition = DdlScope.overOneRow(written, draft.name.name(), "an index");
    List<ColumnDefinition> before = List.copyOf(draft.columns);
    if (overKeys(condition) instanceof IndexPredicate predicate) {
      return predicate;
    }
    draft.columns.clear();
    draft.columns.addAll(before);
    IndexedColumns columns = new IndexedColumns(scope, draft, written);
    columns.addCondition();
    Expression holds = new Expression.Column(columns.ordinals().getFirst(), DataType.BOOLEAN);
    return new IndexPredicate(
        List.of(Objects.requireNonNull(KeyConjuncts.ofConstants(draft.definition()).term(holds))),
        CanonicalText.of(Trees.name(IndexPredicate.placeholder(0))));
  }

  private @Nullable IndexPredicate overKeys(SqlNode condition) {
    Map<String, SqlNode> keys = new LinkedHashMap<>();
    if (CanonicalText.of(condition).contains(IndexPredicate.PLACEHOLDER_PREFIX)
        || !addKeys(condition, keys)) {
      return null;
    }
    Expression test = expression(CanonicalText.of(condition));
    List<Integer> ordinals = new ArrayList<>();
    for (Map.Entry<String, SqlNode> key : keys.entrySet()) {
      Expression value = expression(key.getKey());
      int ordinal =
          value instanceof Expression.Column column
              ? column.index()
              : new IndexedColumns(scope, draft)
                  .kept(key.getValue(), ColumnDefinition.INDEX_EXPRESSION);
      test = Operands.substituted(test, value, new Expression.Column(ordinal, value.type()));
      ordinals.add(ordinal);
    }
    KeyConjuncts forms = KeyConjuncts.ofConstants(draft.definition());
    List<Expression> conjuncts = Operands.terms(LogicOperator.AND, test);
    Map<Integer, Term> terms = forms.terms(conjuncts);
    if (conjuncts.stream().anyMatch(conjunct -> forms.term(conjunct) == null)
        || !terms.keySet().equals(Set.copyOf(ordinals))
        || ordinals.stream().anyMatch(this::isTimeOfVersion)) {
      return null;
    }
    return new IndexPredicate(
        ordinals.stream().map(ordinal -> Objects.requireNonNull(terms.get(ordinal))).toList(),
        template(condition, List.copyOf(keys.keySet())));
  }

  private Expression expression(String sql) {
    return new GenerationPlanner(scope).expression(draft.definition(), sql);
  }

  private boolean isTimeOfVersion(int ordinal) {
    return SystemVersioning.words(draft.definition(), draft.columns.get(ordinal)) != null;
  }

  /** Collects what a condition compares with literals, by its text; false for another form. */
  private static boolean addKeys(SqlNode condition, Map<String, SqlNode> keys) {
    if (!(condition instanceof SqlCall call)) {
      return condition instanceof SqlIdentifier && addKey(condition, keys);
    }
    if (call.isA(Set.of(SqlKind.AND, SqlKind.OR, SqlKind.NOT))) {
      return call.getOperandList().stream().allMatch(operand -> addKeys(operand, keys));
    }
    List<SqlNode> variable =
        call.getOperandList().stream().filter(each -> each != null && !isLiteral(each)).toList();
    return isComparison(call) && variable.size() == 1 && addKey(variable.getFirst(), keys);
  }

  private static boolean isComparison(SqlCall call) {
    return call.isA(SqlKind.COMPARISON)
        || call.isA(
            Set.of(
                SqlKind.BETWEEN,
                SqlKind.NOT_IN,
                SqlKind.IS_NULL,
                SqlKind.IS_NOT_NULL,
                SqlKind.IS_TRUE,
                SqlKind.IS_FALSE));
  }

  /** An expression is computed for all rows, so an earlier conjunct must not be its guard. */
  private static boolean addKey(SqlNode key, Map<String, SqlNode> keys) {
    String sql = CanonicalText.of(key);
    boolean isSafe =
        keys.isEmpty()
            || keys.containsKey(sql)
            || key instanceof SqlIdentifier
            || isHashOfColumns(key);
    keys.putIfAbsent(sql, key);
    return isSafe;
  }

  private static boolean isHashOfColumns(SqlNode key) {
    return key instanceof SqlCall call
        && call.getOperator().getName().equalsIgnoreCase("partition_remainder")
        && call.getOperandList().stream().noneMatch(SqlCall.class::isInstance);
  }

  private static boolean isLiteral(SqlNode node) {
    return switch (node) {
      case SqlLiteral _ -> true;
      case SqlNodeList list -> list.stream().allMatch(IndexPredicatePlanner::isLiteral);
      case SqlCall call ->
          (call.isA(Set.of(SqlKind.CAST, SqlKind.MINUS_PREFIX))
                  || call.getOperator().getName().equals("::"))
              && isLiteral(call.operand(0));
      default -> false;
    };
  }

  private static String template(SqlNode condition, List<String> keys) {
    SqlShuttle placeholders =
        new SqlShuttle() {
          @Override
          public @Nullable SqlNode visit(SqlIdentifier name) {
            return placeholder(name, keys) instanceof SqlNode found ? found : name;
          }

          @Override
          public @Nullable SqlNode visit(SqlCall call) {
            return placeholder(call, keys) instanceof SqlNode found ? found : super.visit(call);
          }
        };
    return CanonicalText.of(Objects.requireNonNull(condition.accept(placeholders)));
  }

  private static @Nullable SqlNode placeholder(SqlNode node, List<String> keys) {
    int position = keys.indexOf(CanonicalText.of(node));
    return position < 0 ? null : Trees.name(IndexPredicate.placeholder(position));
  }
}

package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.expression.AllItems;
import io.phenixdb.planner.binder.expression.ColumnReferences;
import io.phenixdb.planner.binder.expression.DeclaredDomains;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.macro.ItemNames;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.OrderKey;
import io.phenixdb.planner.binder.scope.Origin;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Rows;
import io.phenixdb.planner.binder.value.TypingTrace;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.logical.lookup.RelationNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlStarExclude;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** The bound items of a select list, as GROUP BY and ORDER BY refer to them. Immutable. */
record SelectList(List<Item> items) {
  /** One result column. */
  record Item(
      String name, RexNode value, @Nullable Origin origin, boolean computed, long domainId) {}

  /** Binds the items. */
  static SelectList bind(SqlNodeList written, Scope scope, ExpressionBinder binder) {
    List<Item> items = new ArrayList<>();
    DeclaredDomains domains = new DeclaredDomains(binder, scope);
    for (SqlNode node : written) {
      List<Column> columns = expanded(node, scope, binder);
      if (columns != null) {
        columns.forEach(column ->
            items.add(
                new Item(
                    column.name(),
                    column.value(),
                    column.origin(),
                    column.computed(),
                    domains.of(column))));
        continue;
      }
      if (node instanceof SqlCall as && as.getKind() == SqlKind.AS) {
        refuseTrailingJunk(as);
      }
      SqlNode expression = SqlUtil.stripAs(node);
      Column column =
          expression instanceof SqlIdentifier name
              ? noted(name, binder.columns().column(name, scope), binder)
              : new Column(
                  "",
                  value(expression, scope, binder),
                  collected(expression, scope),
                  null,
                  expression.getKind() != SqlKind.CAST,
                  domains.of(expression));
      items.add(
          new Item(
              Objects.requireNonNullElse(ItemNames.of(node), "?column?"),
              column.value(),
              column.origin(),
              column.computed(),
              domains.of(column)));
    }
    return new SelectList(items);
  }

  /** The column of pg_catalog that an item collects: clients expect an array of its own type. */
  private static @Nullable Origin collected(SqlNode item, Scope scope) {
    if (item instanceof SqlSelect query) {
      return collected(query);
    }
    if (collectedName(item) instanceof SqlIdentifier name) {
      return scope.names().sources().stream()
          .filter(source -> name.isSimple() || name.names.getFirst().equals(source.alias()))
          .flatMap(source -> source.columns().stream())
          .filter(column -> column.name().equals(name.names.getLast()))
          .map(Column::origin)
          .filter(
              origin -> origin != null && origin.schema().equals(SystemTableDefinitions.PG_CATALOG))
          .findFirst()
          .orElse(null);
    }
    return null;
  }

  /** The same for an item that is a subquery over tables that it names directly. */
  private static @Nullable Origin collected(SqlSelect query) {
    if (query.getSelectList().size() != 1
        || query.getFrom() == null
        || !(collectedName(query.getSelectList().getFirst()) instanceof SqlIdentifier name)) {
      return null;
    }
    String column = name.names.getLast();
    return RelationNames.in(query).stream()
        .map(table ->
            SystemTableDefinitions.find(SystemTableDefinitions.PG_CATALOG, table.names.getLast()))
        .filter(table -> table != null && table.columnOrdinal(column) >= 0)
        .map(table -> new Origin(table.schema(), table.name(), column))
        .findFirst()
        .orElse(null);
  }

  private static @Nullable SqlIdentifier collectedName(SqlNode item) {
    return SqlUtil.stripAs(item) instanceof SqlCall call
            && call.getOperator().getName().equalsIgnoreCase("array_agg")
            && call.operandCount() > 0
            && call.operand(0) instanceof SqlIdentifier name
        ? name
        : null;
  }

  /** The columns of {@code *}, {@code t.*} or {@code (row).*}; null for any other item. */
  private static @Nullable List<Column> expanded(
      SqlNode item, Scope scope, ExpressionBinder binder) {
    return switch (item) {
      case SqlIdentifier name when name.isStar() -> binder.columns().star(name, scope);
      case SqlStarExclude star -> {
        List<Column> columns =
            new ArrayList<>(binder.columns().star(star.getStarIdentifier(), scope));
        for (SqlNode excluded : star.getExcludeList()) {
          RexNode value = binder.columns().column((SqlIdentifier) excluded, scope).value();
          columns.removeIf(column -> column.value().equals(value));
        }
        binder.columns().recorder().noteColumns(star, columns, scope);
        yield columns;
      }
      case SqlCall dot
          when dot.getKind() == SqlKind.DOT && dot.<SqlIdentifier>operand(1).isStar() -> {
        RexNode row = binder.columns().dotted(dot.operand(0), scope);
        yield Rows.names(row).stream().map(name -> binder.columns().field(row, name, dot)).toList();
      }
      default -> null;
    };
  }

  List<RexNode> values() {
    return items.stream().map(Item::value).toList();
  }

  List<String> names() {
    return items.stream().map(Item::name).toList();
  }

  /** The item that a number in a clause stands for; null for any other node. */
  @Nullable RexNode atPosition(SqlNode node, String clause) {
    if (!(node instanceof SqlNumericLiteral number) || !number.isInteger()) {
      return null;
    }
    double position = TypingTrace.inspected(number.getValueAs(BigDecimal.class)).doubleValue();
    if (position < 1 || position > items.size()) {
      throw StatementErrors.at(
          node,
          SqlState.INVALID_COLUMN_REFERENCE,
          clause + " position " + number + " is not in the select list");
    }
    return items.get((int) position - 1).value();
  }

  /** The item that a bare name stands for, or null; 42702 if different items have the name. */
  @Nullable RexNode named(SqlNode node) {
    if (!(node instanceof SqlIdentifier name)
        || !name.isSimple()
        || ColumnReferences.isFunction(name)) {
      return null;
    }
    List<RexNode> found =
        items.stream()
            .filter(item -> item.name().equals(name.getSimple()))
            .map(Item::value)
            .distinct()
            .toList();
    if (found.size() > 1) {
      throw StatementErrors.at(
          node,
          SqlState.AMBIGUOUS_COLUMN,
          "\"" + name + "\" is ambiguous: several result columns have that name");
    }
    return found.isEmpty() ? null : found.getFirst();
  }

  /**
   * A scope in which an expression may name the items, which PostgreSQL does not allow. Any other
   * meaning of a name therefore comes first.
   *
   * @param usable tells the columns of FROM that the clause can read
   */
  Scope visibleIn(Scope scope, Predicate<Column> usable, PlanningContext context) {
    return scope.with((name, column) ->
        (column == null
                ? (scope.parent() instanceof Scope outer && outer.knows(name))
                    || context.isVariable(name.names)
                : usable.test(column))
            ? null
            : named(name));
  }

  /** The keys of an ORDER BY. A number or a bare name means an item before anything else. */
  List<OrderKey> order(List<SqlNode> keys, Scope scope, ExpressionBinder binder) {
    if (keys.size() == 1 && OrderKey.expression(keys.getFirst()) instanceof AllItems) {
      return values().stream()
          .map(value -> OrderKey.of(keys.getFirst(), _ -> binder.coercion().resolved(value)))
          .toList();
    }
    return keys.stream()
        .map(key -> OrderKey.of(key, node -> key(node, "ORDER BY", scope, binder)))
        .toList();
  }

  /** One key of ORDER BY or DISTINCT ON. */
  RexNode key(SqlNode node, String clause, Scope scope, ExpressionBinder binder) {
    RexNode item = node instanceof SqlIdentifier ? named(node) : atPosition(node, clause);
    return binder.coercion().resolved(item != null ? item : binder.bind(node, scope));
  }

  /** A cast to a vector of any dimension leaves its operand untyped; nothing completes an item. */
  private static RexNode value(SqlNode item, Scope scope, ExpressionBinder binder) {
    return binder.coercion().declared(binder.bind(item, scope));
  }

  /** A malformed number such as {@code 10k} or {@code 1e} would pass for a number with an alias. */
  private static void refuseTrailingJunk(SqlCall as) {
    SqlParserPos value = as.operand(0).getParserPosition();
    if ((as.operand(0) instanceof SqlNumericLiteral || as.operand(0) instanceof SqlDynamicParam)
        && as.operand(1) instanceof SqlIdentifier alias
        && !alias.getParserPosition().isQuoted()
        && alias.getParserPosition().getLineNum() == value.getEndLineNum()
        && alias.getParserPosition().getColumnNum() == value.getEndColumnNum() + 1) {
      throw StatementErrors.at(
          alias,
          SqlState.SYNTAX_ERROR,
          "trailing junk after a number: \"" + alias + "\"",
          "put a blank or AS before an alias");
    }
  }

  private static Column noted(SqlIdentifier name, Column column, ExpressionBinder binder) {
    var _ = binder.coercion().noteStep(name, column.value());
    return column;
  }
}

package io.phenixdb.planner.rewrite;

import io.phenixdb.parser.expression.AllItems;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.function.PhenixOperators;
import io.phenixdb.planner.rewrite.call.JsonAggregates;
import io.phenixdb.planner.syntax.OrderedQueries;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSyntax;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.validate.SqlNameMatchers;
import org.jspecify.annotations.Nullable;

/**
 * Completes GROUP BY and ORDER BY: {@code ALL} stands for items of the select list, and a group by
 * the primary key of a table is one by all of its columns, since the key tells them. Stateless.
 */
final class Groupings {
  /** As in PostgreSQL. */
  private static final int MAX_GROUPING_SETS = 4_096;

  private Groupings() {}

  /** A query with its order, completed. */
  static SqlOrderBy resolve(SqlOrderBy ordered, TableNames names) {
    if (OrderedQueries.body(ordered) instanceof SqlSelect select) {
      resolve(select, ordered.orderList, names);
    }
    if (ordered.orderList.size() != 1
        || !(OrderedQueries.bare(ordered.orderList.get(0)) instanceof AllItems)) {
      return ordered;
    }
    List<SqlNode> order = new ArrayList<>();
    int count = names.columns(ordered.query).size();
    for (int position = 1; position <= count; position++) {
      order.add(withPosition(ordered.orderList.get(0), position));
    }
    return OrderedQueries.inOrder(
        ordered, new SqlNodeList(order, ordered.orderList.getParserPosition()));
  }

  private static SqlNode withPosition(SqlNode item, int position) {
    return item instanceof SqlCall call && !(item instanceof AllItems)
        ? call.getOperator()
            .createCall(call.getParserPosition(), withPosition(call.operand(0), position))
        : SqlLiteral.createExactNumeric(Integer.toString(position), item.getParserPosition());
  }

  /** A query without an order, completed. */
  static void resolve(SqlSelect select, TableNames names) {
    resolve(select, SqlNodeList.EMPTY, names);
  }

  private static void resolve(SqlSelect select, SqlNodeList order, TableNames names) {
    SqlNodeList groups = select.getGroup();
    if (groups == null || groups.isEmpty()) {
      return;
    }
    if (product(groups) > MAX_GROUPING_SETS) {
      throw StatementErrors.at(
          groups,
          SqlState.STATEMENT_TOO_COMPLEX,
          "GROUP BY has more than the limit of "
              + MAX_GROUPING_SETS
              + " grouping sets; a CUBE may have 12 elements");
    }
    if (groups.size() == 1 && groups.get(0) instanceof AllItems) {
      select.setGroupBy(withoutAggregates(select, groups.getParserPosition()));
      return;
    }
    SqlNodeList determined = determined(select, groups, order, names);
    if (!determined.isEmpty()) {
      List<SqlNode> all = new ArrayList<>(groups);
      all.addAll(determined);
      select.setGroupBy(new SqlNodeList(all, groups.getParserPosition()));
    }
  }

  private static double product(List<SqlNode> groups) {
    return groups.stream().mapToDouble(Groupings::groupingSets).reduce(1, (a, b) -> a * b);
  }

  /** How many grouping sets an element of GROUP BY stands for. */
  private static double groupingSets(SqlNode group) {
    List<SqlNode> elements = group instanceof SqlCall call ? call.getOperandList() : List.of();
    return switch (group.getKind()) {
      case CUBE -> Math.pow(2, elements.size());
      case ROLLUP -> elements.size() + 1;
      case GROUPING_SETS -> elements.stream().mapToDouble(Groupings::groupingSets).sum();
      case GROUP_BY_DISTINCT, ROW -> product(elements);
      default -> 1;
    };
  }

  private static SqlNodeList withoutAggregates(SqlSelect select, SqlParserPos position) {
    List<SqlNode> groups = new ArrayList<>();
    for (SqlNode item : select.getSelectList()) {
      SqlNode expression = item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(0) : item;
      if (expression instanceof SqlIdentifier name && name.isStar()) {
        throw StatementErrors.at(
            name,
            SqlState.FEATURE_NOT_SUPPORTED,
            "GROUP BY ALL needs the columns by their names, not *");
      }
      if (!(expression instanceof SqlLiteral) && !hasAggregate(expression)) {
        groups.add(expression);
      }
    }
    return new SqlNodeList(groups, position);
  }

  static boolean hasAggregate(SqlNode expression) {
    boolean[] found = {false};
    expression.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlCall call) {
            if (call.isA(SqlKind.QUERY)) {
              return null;
            }
            found[0] |= isAggregate(call.getOperator());
            return super.visit(call);
          }
        });
    return found[0];
  }

  /** The parser leaves the functions of most names open. */
  static boolean isAggregate(SqlOperator operator) {
    if (operator instanceof SqlAggFunction) {
      return true;
    }
    if (!(operator instanceof SqlFunction function)) {
      return false;
    }
    if (JsonAggregates.isAggregate(function.getName().toLowerCase(Locale.ROOT))) {
      return true;
    }
    List<SqlOperator> found = new ArrayList<>();
    PhenixOperators.table()
        .lookupOperatorOverloads(
            function.getNameAsId(),
            null,
            SqlSyntax.FUNCTION,
            found,
            SqlNameMatchers.withCaseSensitive(false));
    return found.stream().anyMatch(SqlAggFunction.class::isInstance);
  }

  /** The columns used outside of aggregates that a grouped primary key determines. */
  private static SqlNodeList determined(
      SqlSelect select, SqlNodeList groups, SqlNodeList order, TableNames names) {
    if (!groups.stream().allMatch(SqlIdentifier.class::isInstance)) {
      return SqlNodeList.EMPTY;
    }
    FromItems from = FromItems.of(select.getFrom(), names);
    Map<String, Set<String>> grouped = new LinkedHashMap<>();
    for (SqlNode group : groups) {
      FromItems.Item item = from.owner((SqlIdentifier) group);
      if (item != null) {
        grouped
            .computeIfAbsent(item.alias(), alias -> new HashSet<>())
            .add(((SqlIdentifier) group).names.getLast());
      }
    }
    grouped
        .entrySet()
        .removeIf(entry -> {
          FromItems.Item item = Objects.requireNonNull(from.find(entry.getKey()));
          return !hasKey(Objects.requireNonNull(item.table()), entry.getValue());
        });
    if (grouped.isEmpty()) {
      return SqlNodeList.EMPTY;
    }
    List<SqlNode> added = new ArrayList<>();
    Determined collector = new Determined(from, grouped, added);
    for (@Nullable SqlNode part :
        Arrays.asList(select.getSelectList(), select.getHaving(), order)) {
      if (part != null) {
        part.accept(collector);
      }
    }
    return new SqlNodeList(added, groups.getParserPosition());
  }

  private static boolean hasKey(TableDefinition table, Set<String> columns) {
    KeyDefinition key = table.primaryKey();
    return key != null
        && key.columns().stream()
            .allMatch(ordinal -> columns.contains(table.columns().get(ordinal).name()));
  }

  /** Collects columns of tables whose key is grouped, each once. */
  private static final class Determined extends SqlBasicVisitor<@Nullable Void> {
    private final FromItems from;
    private final Map<String, Set<String>> grouped;
    private final List<SqlNode> added;

    Determined(FromItems from, Map<String, Set<String>> grouped, List<SqlNode> added) {
      this.from = from;
      this.grouped = grouped;
      this.added = added;
    }

    @Override
    public @Nullable Void visit(SqlCall call) {
      if (call.getKind() == SqlKind.OVER) {
        ((SqlCall) call.operand(0)).getOperandList().forEach(argument -> argument.accept(this));
        return call.operand(1).accept(this);
      }
      boolean inside = isAggregate(call.getOperator()) || call.isA(SqlKind.QUERY);
      if (call.getKind() == SqlKind.AS) {
        return call.operand(0).accept(this);
      }
      return inside ? null : super.visit(call);
    }

    @Override
    public @Nullable Void visit(SqlIdentifier name) {
      if (name.isStar() && name.names.size() == 2) {
        FromItems.Item item = from.find(name.names.getFirst());
        if (item != null && item.table() != null) {
          Objects.requireNonNull(item.table()).columns().stream()
              .filter(column -> !column.isHidden())
              .forEach(column ->
                  add(item, List.of(item.alias(), column.name()), name.getParserPosition()));
        }
        return null;
      }
      FromItems.Item item = from.owner(name);
      if (item != null) {
        add(item, name.names, name.getParserPosition());
      }
      return null;
    }

    private void add(FromItems.Item item, List<String> names, SqlParserPos position) {
      Set<String> known = grouped.get(item.alias());
      if (known != null && known.add(names.getLast())) {
        added.add(new SqlIdentifier(names, position));
      }
    }
  }
}

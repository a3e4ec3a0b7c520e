package io.phenixdb.planner.binder.search;

import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.columns;
import static io.phenixdb.planner.syntax.Trees.numbered;
import static io.phenixdb.planner.syntax.Trees.pairwise;

import io.phenixdb.parser.expression.TiedFetch;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.planner.binder.macro.ItemNames;
import io.phenixdb.planner.binder.macro.TableNames;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.util.SqlShuttle;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/**
 * {@code HYBRID_RANK} in the select list or the order of a query: the ranked table is joined with
 * the {@link FusedRanks}, into which the condition goes. Used for one query.
 *
 * <pre>{@code
 * SELECT t.*, HYBRID_RANK(a, b) FROM t WHERE p
 *
 * SELECT t.*, f.rank FROM t JOIN (fusion of a and b among the rows with p) AS f ON f.key = t.key
 * }</pre>
 *
 * <p>A view or a subquery has no key, so it is replaced by its ranked rows.
 *
 * <p>As an ordinary query, a fusion gets policies, tiers, snapshots and EXPLAIN without code of its
 * own.
 */
public final class HybridRanks extends SqlShuttle {
  private final Predicate<SqlCall> isRank;

  /** The calls that differ. */
  private final List<SqlCall> calls = new ArrayList<>();

  /** The only item of FROM if it is a view or a subquery; else null. */
  private final @Nullable SqlNode derived;

  /** The limit by which the query takes the best rows of its first call, or null. */
  private @Nullable Page page;

  /** A call of {@code HYBRID_EXPLANATION} in the query, or null. */
  private @Nullable SqlCall explanation;

  /** The OFFSET and LIMIT of a query. */
  public record Page(@Nullable SqlNode offset, @Nullable SqlNode limit) {}

  private HybridRanks(Predicate<SqlCall> isRank, @Nullable SqlNode derived) {
    this.derived = derived;
    this.isRank = isRank;
  }

  /** Whether a call has its name, or that of its explanation. */
  static boolean isCalled(SqlCall call) {
    return call.getOperator().getName().equalsIgnoreCase("HYBRID_RANK") || explains(call);
  }

  private static boolean explains(SqlCall call) {
    return call.getOperator().getName().equalsIgnoreCase("HYBRID_EXPLANATION");
  }

  /** Replaces the calls in a query and in its ORDER BY. */
  public static void resolve(SqlSelect select, SqlNodeList order, Page page, TableNames tables) {
    Predicate<SqlCall> isRank =
        call -> isCalled(call) && UserFunctionNames.find(call, tables.context()) == null;
    if (!Calls.anyIn(select.getSelectList(), isRank) && !Calls.anyIn(order, isRank)) {
      return;
    }
    ItemNames.resolve(select);
    SqlNode from = select.getFrom();
    boolean isDerived = from != null && !(from instanceof SqlJoin) && table(from, tables) == null;
    HybridRanks ranks = new HybridRanks(isRank, isDerived ? from : null);
    if (leadingKey(select, order) instanceof SqlCall call && isRank.test(call) && !explains(call)) {
      ranks.calls.add(call);
      ranks.page = page;
    }
    ranks.replace(select.getSelectList());
    ranks.replace(order);
    ranks.checkExplanation();
    List<SqlNode> tieBreakers = List.of();
    if (ranks.calls.size() == 1 && ranks.derived != null) {
      ranks.replaceFrom(select, ranks.derived, tables);
      tieBreakers = List.of(Trees.name(HiddenColumns.HYBRID_TIE));
    } else if (!ranks.calls.isEmpty()) {
      tieBreakers = ranks.join(select, tables);
    }
    // Equal scores would come in an order that depends on the depth of the rankings.
    if (ranks.page != null
        && !(page.limit() instanceof TiedFetch)
        && !select.isDistinct()
        && select.getGroup() == null) {
      order.addAll(tieBreakers);
    }
  }

  private void checkExplanation() {
    if (explanation != null && (calls.size() != 1 || explanation.operandCount() > 0)) {
      throw StatementErrors.at(
          explanation,
          SqlState.UNDEFINED_FUNCTION,
          "HYBRID_EXPLANATION takes no arguments, and needs one HYBRID_RANK in its query");
    } else if (explanation != null && derived != null) {
      throw StatementErrors.unsupported(
          explanation, "the rank of a view or a subquery cannot be explained", "rank its table");
    }
  }

  /** The first sort key if it descends, with a position or an alias resolved. Else null. */
  private static @Nullable SqlNode leadingKey(SqlSelect select, SqlNodeList order) {
    SqlNode key = order.isEmpty() ? null : order.getFirst();
    if (key instanceof SqlCall nulls
        && (nulls.getKind() == SqlKind.NULLS_FIRST || nulls.getKind() == SqlKind.NULLS_LAST)) {
      key = nulls.operand(0);
    }
    if (!(key instanceof SqlCall descending) || descending.getKind() != SqlKind.DESCENDING) {
      return null;
    }
    SqlNode value = descending.operand(0);
    List<SqlNode> items = select.getSelectList();
    for (int i = 0; i < items.size(); i++) {
      SqlNode item = items.get(i);
      boolean isAliased = item.getKind() == SqlKind.AS;
      if ((value instanceof SqlNumericLiteral position
              && position.toValue().equals(String.valueOf(i + 1)))
          || (value instanceof SqlIdentifier name
              && name.isSimple()
              && isAliased
              && alias(item).equalsIgnoreCase(name.getSimple()))) {
        return isAliased ? ((SqlCall) item).operand(0) : item;
      }
    }
    return value;
  }

  /** Leaves the lists alone that have no call: empty ones are shared. */
  private void replace(List<SqlNode> items) {
    for (int i = 0; i < items.size(); i++) {
      SqlNode replaced = Objects.requireNonNull(items.get(i).accept(this));
      if (!calls.isEmpty() || explanation != null) {
        items.set(i, replaced);
      }
    }
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    if (call.isA(SqlKind.QUERY)) {
      return call;
    } else if (!isRank.test(call)) {
      return super.visit(call);
    } else if (explains(call)) {
      explanation = call;
      return new SqlIdentifier(List.of("$fused0", "$explanation"), call.getParserPosition());
    }
    int number = 0;
    while (number < calls.size() && !calls.get(number).equalsDeep(call, Litmus.IGNORE)) {
      number++;
    }
    if (number == calls.size()) {
      calls.add(call);
    }
    return new SqlIdentifier(
        derived == null ? List.of("$fused" + number, "$rank") : List.of(HiddenColumns.HYBRID_RANK),
        call.getParserPosition());
  }

  private void replaceFrom(SqlSelect select, SqlNode from, TableNames tables) {
    List<String> columns = tables.columns(SelectBuilder.select(Trees.star()).from(from).build());
    FusedRanks fusion = new FusedRanks(calls.getFirst(), page);
    if (!fusion.weightsOfTerms().isEmpty()) {
      throw StatementErrors.unsupported(
          fusion.weightsOfTerms().getFirst(),
          "a view or a subquery is ranked without feedback",
          "rank its table");
    }
    SqlNode ranked = fusion.wholeRows(from, select.getWhere(), columns);
    select.setFrom(as(ranked, alias(from).isEmpty() ? "$fused" : alias(from)));
    select.setWhere(null);
  }

  /** Returns the keys of the first fusion. */
  private List<SqlNode> join(SqlSelect select, TableNames tables) {
    List<List<SqlNode>> fusedKeys = new ArrayList<>();
    SqlNode from = select.getFrom();
    List<SqlNode> items = from == null ? List.of() : items(from, false);
    SqlNode joined = from;
    for (int i = 0; i < calls.size(); i++) {
      SqlCall call = calls.get(i);
      SqlNode ranked = from == null ? null : rankedItem(call, from, tables);
      TableDefinition table = ranked == null ? null : table(ranked, tables);
      if (from == null || joined == null || ranked == null || table == null) {
        throw StatementErrors.unsupported(
            call,
            derived == null
                ? "in a join, HYBRID_RANK ranks the rows of one table, and not on the optional side"
                : "a view or a subquery can be ranked by only one HYBRID_RANK",
            derived == null ? "put the join into a subquery, and rank that" : "rank its table");
      }
      List<SqlNode> keys = columns(alias(ranked), keyColumns(table));
      FusedRanks.Rows rows = new FusedRanks.Rows(from, select.getWhere(), keys);
      String fused = "$fused" + i;
      fusedKeys.add(columns(fused, numbered("$key", keys.size())));
      joined =
          SelectBuilder.joined(
              joined,
              JoinType.INNER,
              as(scores(new FusedRanks(call, i == 0 ? page : null), rows, table, tables), fused),
              pairwise(Trees::equal, keys, fusedKeys.getLast()));
    }
    expandStars(select, items);
    select.setFrom(joined);
    if (items.size() == 1) {
      select.setWhere(null);
    }
    return fusedKeys.getFirst().stream().map(key -> key.clone(key.getParserPosition())).toList();
  }

  private SqlNode scores(
      FusedRanks fusion, FusedRanks.Rows rows, TableDefinition table, TableNames tables) {
    if (FeedbackTable.of(table, tables.context().catalog()) instanceof FeedbackTable feedback) {
      FeedbackTerms terms = new FeedbackTerms(feedback, table, rows, fusion.rankings());
      return new FusedScores(fusion, rows, terms).query(explanation != null);
    }
    return explanation == null && fusion.weightsOfTerms().isEmpty()
        ? fusion.query(rows)
        : new FusedScores(fusion, rows, null).query(explanation != null);
  }

  /** Keeps the columns of the fusion out of {@code *}. */
  private static void expandStars(SqlSelect select, List<SqlNode> items) {
    SqlNodeList expanded = new SqlNodeList(select.getSelectList().getParserPosition());
    for (SqlNode value : select.getSelectList()) {
      if (!(value instanceof SqlIdentifier all && all.isStar() && all.names.size() == 1)) {
        expanded.add(value);
      } else if (mergesColumns(select.getFrom())
          || items.stream().anyMatch(item -> alias(item).isEmpty())) {
        throw StatementErrors.unsupported(
            all,
            "beside HYBRID_RANK, * needs joins with ON and an alias for each subquery",
            "list the columns");
      } else {
        items.forEach(item ->
            expanded.add(new SqlIdentifier(List.of(alias(item), ""), all.getParserPosition())));
      }
    }
    select.setSelectList(expanded);
  }

  private static boolean mergesColumns(@Nullable SqlNode from) {
    return from instanceof SqlJoin join
        && (join.isNatural()
            || join.getConditionType() == JoinConditionType.USING
            || mergesColumns(join.getLeft())
            || mergesColumns(join.getRight()));
  }

  /**
   * The tables and subqueries of a FROM clause, or only those that no outer join makes optional.
   */
  private static List<SqlNode> items(SqlNode from, boolean onlyRequired) {
    if (!(from instanceof SqlJoin join)) {
      return List.of(from);
    }
    List<SqlNode> items = new ArrayList<>();
    if (!onlyRequired || !join.getJoinType().generatesNullsOnLeft()) {
      items.addAll(items(join.getLeft(), onlyRequired));
    }
    if (!onlyRequired || !join.getJoinType().generatesNullsOnRight()) {
      items.addAll(items(join.getRight(), onlyRequired));
    }
    return items;
  }

  /** The one table whose columns a call reads, or null. */
  private static @Nullable SqlNode rankedItem(SqlCall call, SqlNode from, TableNames tables) {
    if (!(from instanceof SqlJoin)) {
      return from;
    }
    List<SqlIdentifier> names = Calls.outsideQueries(call, SqlIdentifier.class);
    List<SqlNode> read =
        items(from, false).stream()
            .filter(item -> names.stream().anyMatch(name -> isColumnOf(item, name, tables)))
            .toList();
    return read.size() == 1 && items(from, true).containsAll(read) ? read.getFirst() : null;
  }

  private static boolean isColumnOf(SqlNode item, SqlIdentifier name, TableNames tables) {
    return name.isSimple()
        ? table(item, tables) instanceof TableDefinition table
            && table.columns().stream()
                .anyMatch(column -> column.name().equalsIgnoreCase(name.getSimple()))
        : alias(item).equalsIgnoreCase(name.names.get(name.names.size() - 2));
  }

  private static @Nullable TableDefinition table(SqlNode item, TableNames tables) {
    return tableName(item) instanceof SqlIdentifier name ? tables.table(name) : null;
  }

  /** Empty if it has no name. */
  private static String alias(SqlNode item) {
    return item.getKind() == SqlKind.AS
        ? ((SqlIdentifier) ((SqlCall) item).operand(1)).getSimple()
        : tableName(item) instanceof SqlIdentifier name ? name.names.getLast() : "";
  }

  private static @Nullable SqlIdentifier tableName(SqlNode from) {
    return switch (from) {
      case SqlIdentifier name -> name;
      case TieredTable tiered -> tiered.table();
      case SqlCall call when call.getKind() == SqlKind.AS && call.operandCount() == 2 ->
          tableName(call.operand(0));
      default -> null;
    };
  }

  /** By a primary key the ranked rows are looked up; without one the table is read for them. */
  private static List<String> keyColumns(TableDefinition table) {
    KeyDefinition key = table.primaryKey();
    return key == null
        ? List.of(HiddenColumns.ROW_ID)
        : key.columns().stream().map(column -> table.columns().get(column).name()).toList();
  }
}

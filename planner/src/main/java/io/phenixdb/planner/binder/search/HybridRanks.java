package io.phenixdb.planner.binder.search;

import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.columns;
import static io.phenixdb.planner.syntax.Trees.numbered;
import static io.phenixdb.planner.syntax.Trees.pairwise;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.util.SqlShuttle;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/**
 * {@code HYBRID_RANK} in the select list or the order of a query over one table: the table is
 * joined with the {@link FusedRanks}, into which the condition goes. Used for one query.
 *
 * <pre>{@code
 * SELECT t.*, HYBRID_RANK(a, b) FROM t WHERE p
 *
 * SELECT t.*, f.rank FROM t JOIN (fusion of a and b among the rows with p) AS f ON f.key = t.key
 * }</pre>
 */
public final class HybridRanks extends SqlShuttle {
  private final Predicate<SqlCall> isRank;

  /** The calls that differ. */
  private final List<SqlCall> calls = new ArrayList<>();

  private HybridRanks(Predicate<SqlCall> isRank) {
    this.isRank = isRank;
  }

  /** Whether a call has its name. */
  static boolean isCalled(SqlCall call) {
    return call.getOperator().getName().equalsIgnoreCase("HYBRID_RANK");
  }

  /** Replaces the calls in a query and in its ORDER BY. */
  public static void resolve(SqlSelect select, SqlNodeList order, TableNames tables) {
    Predicate<SqlCall> isRank =
        call -> isCalled(call) && UserFunctionNames.find(call, tables.context()) == null;
    if (!Calls.anyIn(select.getSelectList(), isRank) && !Calls.anyIn(order, isRank)) {
      return;
    }
    ItemNames.resolve(select);
    HybridRanks ranks = new HybridRanks(isRank);
    ranks.replace(select.getSelectList());
    ranks.replace(order);
    if (!ranks.calls.isEmpty()) {
      ranks.join(select, tables);
    }
  }

  /** Leaves the lists alone that have no call: empty ones are shared. */
  private void replace(List<SqlNode> items) {
    for (int i = 0; i < items.size(); i++) {
      SqlNode replaced = Objects.requireNonNull(items.get(i).accept(this));
      if (!calls.isEmpty()) {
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
    }
    int number = 0;
    while (number < calls.size() && !calls.get(number).equalsDeep(call, Litmus.IGNORE)) {
      number++;
    }
    if (number == calls.size()) {
      calls.add(call);
    }
    return new SqlIdentifier(List.of("$fused" + number, "$rank"), call.getParserPosition());
  }

  private void join(SqlSelect select, TableNames tables) {
    SqlNode from = select.getFrom();
    SqlIdentifier name = from == null ? null : tableName(from);
    TableDefinition table = name == null ? null : tables.table(name);
    if (from == null || name == null || table == null) {
      throw StatementErrors.unsupported(
          calls.getFirst(),
          "HYBRID_RANK ranks the rows of one table, which FROM names alone",
          "rank in a subquery and join that, or choose the rows by WHERE id IN (...)");
    }
    String alias =
        from.getKind() == SqlKind.AS
            ? ((SqlIdentifier) ((SqlCall) from).operand(1)).getSimple()
            : name.names.getLast();
    List<SqlNode> keys = columns(alias, keyColumns(table));
    FusedRanks.Rows rows = new FusedRanks.Rows(from, select.getWhere(), keys);
    SqlNode joined = from;
    for (int i = 0; i < calls.size(); i++) {
      String fused = "$fused" + i;
      joined =
          SelectBuilder.joined(
              joined,
              JoinType.INNER,
              as(new FusedRanks(calls.get(i)).query(rows), fused),
              pairwise(Trees::equal, keys, columns(fused, numbered("$key", keys.size()))));
    }
    select.setFrom(joined);
    select.setWhere(null);
    select
        .getSelectList()
        .replaceAll(item ->
            item instanceof SqlIdentifier all && all.isStar() && all.names.size() == 1
                ? new SqlIdentifier(List.of(alias, ""), all.getParserPosition())
                : item);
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

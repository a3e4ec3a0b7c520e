package io.phenixdb.planner.advisor;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.stored.StoredSql;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.jspecify.annotations.Nullable;

/**
 * A continuous aggregate that holds the rows of a query for all of its values.
 *
 * <pre>
 * SELECT DATE_TRUNC('day', at), SUM(v)          SELECT DATE_TRUNC('day', at) AS bucket,
 *   FROM t WHERE device = ? AND at &gt;= ?    =&gt;          SUM(v) AS sum, device
 *   GROUP BY 1 ORDER BY 1                         FROM t GROUP BY 1, device
 * </pre>
 *
 * Whether the view can be maintained is left to the planning of its definition.
 *
 * @param query the view's query
 * @param filters the view's columns on which the reader repeats the conditions that were removed
 */
public record AggregateCandidate(String query, List<String> filters) {
  private static final Set<String> BUCKET_FUNCTIONS = Set.of("time_bucket", "date_trunc");

  /** Functions that are written like columns. */
  private static final Set<String> CLOCK_NAMES =
      Set.of("current_date", "current_timestamp", "localtimestamp");

  /** The candidate of a query that groups by buckets of time; else null. */
  public static @Nullable AggregateCandidate of(String sql) {
    String lowerCase = sql.toLowerCase(Locale.ROOT);
    if (BUCKET_FUNCTIONS.stream().noneMatch(lowerCase::contains)) {
      return null;
    }
    SqlNode statement = StoredSql.prepared(sql, UnaryOperator.identity());
    SqlNode body = statement instanceof SqlOrderBy ordered ? ordered.query : statement;
    if (body instanceof SqlSelect select && select.getGroup() != null) {
      for (SqlNode item : select.getSelectList()) {
        if (timeOf(item) instanceof SqlIdentifier time) {
          return new Rewriter(select).rewrite(item, time);
        }
      }
    }
    return null;
  }

  /** The column that a select item cuts into buckets, or null. */
  private static @Nullable SqlIdentifier timeOf(SqlNode item) {
    return SqlUtil.stripAs(item) instanceof SqlCall call
            && BUCKET_FUNCTIONS.contains(nameOf(call))
            && call.operandCount() >= 2
            && call.operand(1) instanceof SqlIdentifier time
        ? time
        : null;
  }

  private static String nameOf(SqlCall call) {
    return call.getOperator().getName().toLowerCase(Locale.ROOT);
  }

  /** Changes a freshly parsed query in place. */
  private static final class Rewriter {
    private final SqlSelect select;
    private final List<SqlNode> items = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final List<SqlNode> groups;
    private final Set<String> filters = new LinkedHashSet<>();

    Rewriter(SqlSelect select) {
      this.select = select;
      this.groups = new ArrayList<>(Objects.requireNonNull(select.getGroup()));
    }

    AggregateCandidate rewrite(SqlNode bucket, SqlIdentifier time) {
      select.getSelectList().forEach(this::addItem);
      List<SqlNode> kept = new ArrayList<>();
      for (SqlNode condition : conjuncts(select.getWhere())) {
        SqlIdentifier column = comparedColumn(condition);
        if (column != null && isSameColumn(column, time)) {
          filters.add(names.get(select.getSelectList().indexOf(bucket)));
        } else if (column != null && condition.getKind() == SqlKind.EQUALS) {
          filters.add(groupBy(column));
        } else {
          kept.add(condition);
        }
      }
      select.setSelectList(Trees.list(Trees.aliased(items, names)));
      select.setGroupBy(Trees.list(groups));
      select.setWhere(kept.isEmpty() ? null : Trees.and(kept));
      return new AggregateCandidate(CanonicalText.of(select), List.copyOf(filters));
    }

    private void addItem(SqlNode item) {
      String name =
          switch (item) {
            case SqlCall as when as.getKind() == SqlKind.AS ->
                as.<SqlIdentifier>operand(1).getSimple();
            case SqlIdentifier column -> column.names.getLast();
            case SqlCall _ when timeOf(item) != null -> "bucket";
            case SqlCall call when call.getOperator() instanceof SqlFunction -> nameOf(call);
            default -> "value";
          };
      items.add(SqlUtil.stripAs(item));
      names.add(Naming.free(name, names::contains));
    }

    /** Makes a column a grouping key and returns its name in the view. */
    private String groupBy(SqlIdentifier column) {
      for (int i = 0; i < items.size(); i++) {
        if (items.get(i) instanceof SqlIdentifier shown && isSameColumn(shown, column)) {
          return names.get(i);
        }
      }
      addItem(column);
      groups.add(column);
      return names.getLast();
    }

    private static boolean isSameColumn(SqlIdentifier first, SqlIdentifier second) {
      return first.isSimple() || second.isSimple()
          ? first.names.getLast().equals(second.names.getLast())
          : first.names.equals(second.names);
    }

    private static List<SqlNode> conjuncts(@Nullable SqlNode condition) {
      return condition instanceof SqlCall and && and.getKind() == SqlKind.AND
          ? and.getOperandList().stream().flatMap(part -> conjuncts(part).stream()).toList()
          : Stream.ofNullable(condition).toList();
    }

    /** The column that a condition compares with values; else null. */
    private static @Nullable SqlIdentifier comparedColumn(SqlNode condition) {
      if (!(condition instanceof SqlCall call)
          || !(call.isA(SqlKind.BINARY_COMPARISON) || call.getKind() == SqlKind.BETWEEN)) {
        return null;
      }
      List<SqlNode> varying =
          call.getOperandList().stream().filter(Rewriter::readsColumns).toList();
      return varying.size() == 1 && varying.getFirst() instanceof SqlIdentifier column
          ? column
          : null;
    }

    private static boolean readsColumns(@Nullable SqlNode node) {
      return switch (node) {
        case SqlIdentifier name ->
            !CLOCK_NAMES.contains(name.names.getLast().toLowerCase(Locale.ROOT));
        case SqlCall call -> call.getOperandList().stream().anyMatch(Rewriter::readsColumns);
        case SqlNodeList list -> list.stream().anyMatch(Rewriter::readsColumns);
        case null, default -> false;
      };
    }
  }
}

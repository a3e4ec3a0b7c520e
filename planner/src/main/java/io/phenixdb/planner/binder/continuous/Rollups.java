package io.phenixdb.planner.binder.continuous;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an aggregate over another one can merge late rows of the base table, although the
 * buckets between them may have expired. That holds if splitting a row of the inner view into
 * partial rows changes nothing, as for a sum of sums, and unlike for a count or an average of them.
 * It judges by names, and says no when it is in doubt. Stateless.
 */
final class Rollups {
  /** Aggregates for which it does not matter how often a value comes. */
  private static final Set<String> IDEMPOTENT = Set.of("MIN", "MAX", "BOOL_AND", "BOOL_OR");

  private Rollups() {}

  /** Whether the groups of a query and of those below it depend on grouping keys alone. */
  static boolean groupsByKeys(AggregateQuery query) {
    if (query.additiveKeys().isEmpty()) {
      return false;
    }
    return !(query.inner() instanceof AggregateQuery inner)
        || (groupsByKeys(inner)
            && query.conditions().stream().allMatch(condition -> readsKeys(query, condition))
            && query.additiveKeys().stream()
                .allMatch(key -> readsKeys(query, query.items().get(key))));
  }

  /** The function that merges partial results of an aggregate in a query; null if there is none. */
  static @Nullable String mergedBy(AggregateQuery query, SqlNode aggregate) {
    String merge = AdditiveColumns.mergedBy(aggregate);
    if (merge == null || !(query.inner() instanceof AggregateQuery inner)) {
      return merge;
    }
    String name = AdditiveColumns.name(aggregate);
    SqlNode argument = ((SqlCall) AdditiveColumns.bare(aggregate)).operand(0);
    if (aggregate.getKind() == SqlKind.FILTER
        && !readsKeys(query, ((SqlCall) aggregate).operand(1))) {
      return null;
    }
    if (readsKeys(query, argument)) {
      return IDEMPOTENT.contains(name) ? merge : null;
    }
    int ordinal =
        argument instanceof SqlIdentifier column
                && (column.isSimple() || column.names.contains(query.timed().alias()))
            ? query.timed().table().columnOrdinal(column.names.getLast())
            : -1;
    return ordinal >= 0 && name.equals(mergedBy(inner, inner.items().get(ordinal))) ? merge : null;
  }

  /** The ordinals of the keys of a query, and of its aggregates that can be merged. */
  static List<Integer> usableOrdinals(AggregateQuery query) {
    List<SqlNode> items = query.items();
    return IntStream.range(0, items.size())
        .filter(i -> query.additiveKeys().contains(i) || mergedBy(query, items.get(i)) != null)
        .boxed()
        .toList();
  }

  /** Whether an expression reads no other columns of the inner view than its keys. */
  private static boolean readsKeys(AggregateQuery query, SqlNode expression) {
    TableDefinition view = query.timed().table();
    List<Integer> keys = requireNonNull(query.inner()).additiveKeys();
    return Calls.within(expression, SqlIdentifier.class).stream()
        .map(name -> view.columnOrdinal(name.names.getLast()))
        .allMatch(ordinal -> ordinal < 0 || keys.contains(ordinal));
  }
}

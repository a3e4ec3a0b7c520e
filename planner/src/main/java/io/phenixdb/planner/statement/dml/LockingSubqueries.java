package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.dml.LockingSubquery;
import io.phenixdb.parser.dml.ModificationShuttle;
import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.error.ParseError;
import io.phenixdb.planner.logical.lookup.RelationNames;
import io.phenixdb.planner.plan.command.PlannedStatement.Modification;
import io.phenixdb.planner.security.access.StatementAuthorization;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the locking subqueries of a modification by queries of the rows that they have locked.
 *
 * <p>Each is planned by itself, and runs once before the modification. If that is impossible, as
 * for a correlated subquery, the statement is refused. Confined to one statement.
 */
final class LockingSubqueries extends ModificationShuttle {
  /** The classes of SQLSTATE that say that a statement is invalid or not supported. */
  private static final Set<String> REFUSALS = Set.of("0A", "22", "42", "55");

  private final StatementScope scope;
  private final BiFunction<RowLock, Modification, SqlNode> reading;

  /** The names that the WITH clauses around the visited node define, except the top-level one. */
  private final List<List<String>> innerNames = new ArrayList<>();

  /** {@code SET (a, b) = (SELECT ...)} has the same subquery once for each column. */
  private final Map<SqlNode, SqlNode> replaced = new IdentityHashMap<>();

  /**
   * Creates a shuttle.
   *
   * @param reading makes a lock a part of the statement, and returns a query of its rows
   */
  LockingSubqueries(StatementScope scope, BiFunction<RowLock, Modification, SqlNode> reading) {
    this.scope = scope;
    this.reading = reading;
  }

  /** A statement without the locking clauses of its subqueries; the same node if it has none. */
  static SqlNode removedFrom(SqlNode statement) {
    return new ModificationShuttle() {
      @Override
      public @Nullable SqlNode visit(SqlCall call) {
        return call instanceof LockingSubquery lock ? in(lock.query()) : super.visit(call);
      }
    }.in(statement);
  }

  /** Whether an error of planning is due to the statement, and not to a cancellation or a fault. */
  static boolean isRefusal(DatabaseException error) {
    return REFUSALS.contains(error.state().code().substring(0, 2));
  }

  /** The error for a subquery that is valid without its locking clause. */
  static DatabaseException cannotLock(SqlNode place, String reason) {
    return StatementErrors.unsupported(
        place,
        "a subquery of this statement cannot lock its rows: " + reason,
        "lock them in a statement of their own, or remove the locking clause");
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    if (call instanceof LockingSubquery lock) {
      if (!replaced.containsKey(lock)) {
        replaced.put(lock, rowsOf(lock, in(lock.query())));
      }
      return replaced.get(lock);
    }
    int outer = innerNames.size();
    if (call instanceof SqlWith with) {
      with.withList.forEach(item -> innerNames.add(((SqlWithItem) item).name.names));
    } else if (call instanceof SqlWithItem item && item.recursive.booleanValue()) {
      innerNames.add(item.name.names);
    }
    SqlNode visited = super.visit(call);
    innerNames.subList(outer, innerNames.size()).clear();
    return visited;
  }

  private SqlNode rowsOf(LockingSubquery lock, SqlNode query) {
    if (RelationNames.in(query).stream().anyMatch(name -> innerNames.contains(name.names))) {
      throw StatementErrors.unsupported(query, "it reads a nested or recursive WITH query", null);
    }
    try {
      if (lock.locking(query) instanceof RowLock rows) {
        Modification planned = ModificationPlanner.part(rows, scope);
        var unused =
            StatementAuthorization.authorize(planned, scope.context(), scope::isAuthorized);
        return reading.apply(rows, planned);
      }
    } catch (ParseError error) {
      throw StatementErrors.unsupported(query, error.sentence(), null);
    }
    return query;
  }
}

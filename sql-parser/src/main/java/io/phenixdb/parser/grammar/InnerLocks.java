package io.phenixdb.parser.grammar;

import io.phenixdb.parser.dml.LockingSubquery;
import io.phenixdb.parser.dml.ModificationShuttle;
import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.dml.WithStatement;
import io.phenixdb.parser.error.ParseError;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWithItem;
import org.jspecify.annotations.Nullable;

/**
 * The locking clauses of subqueries that are not in the tree yet. Calcite's grammar accepts only
 * its own nodes as subqueries, so they are put in when the statement around them is complete.
 */
@SuppressWarnings("ReferenceEquality") // an equal query elsewhere is another one
final class InnerLocks {
  private final List<LockingSubquery> pending = new ArrayList<>();

  void add(LockingSubquery lock) {
    pending.add(lock);
  }

  int count() {
    return pending.size();
  }

  /**
   * Returns a statement that changes rows, with the locking clauses of its subqueries.
   *
   * @param first the {@link #count} at the beginning of the statement
   */
  SqlNode attachTo(SqlNode statement, int first) {
    List<LockingSubquery> own = pending.subList(first, pending.size());
    boolean locks = statement instanceof WithStatement || WithStatement.isModification(statement);
    SqlNode result = locks && !own.isEmpty() ? new Attaching(own).in(statement) : statement;
    own.clear();
    return result;
  }

  private static final class Attaching extends ModificationShuttle {
    private final List<LockingSubquery> locks;

    Attaching(List<LockingSubquery> locks) {
      this.locks = locks;
    }

    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      SqlNode visited = super.visit(call);
      for (LockingSubquery lock : locks) {
        if (isCloneOf(call, lock.query())) {
          visited = lock.getOperator().createCall(lock.getParserPosition(), visited);
        }
      }
      return visited;
    }
  }

  /** The grammar clones a subquery that is a value. The clone shares its operands. */
  private static boolean isCloneOf(SqlCall call, SqlNode query) {
    return query instanceof SqlCall original
        && call.getKind() == original.getKind()
        && call.operandCount() == original.operandCount()
        && IntStream.range(0, call.operandCount())
            .allMatch(i -> call.getOperandList().get(i) == original.getOperandList().get(i));
  }

  /** Gives the queries of the WITH before a query their locking clauses. */
  void attachToItems(SqlNodeList withItems) {
    for (SqlNode node : withItems) {
      SqlWithItem item = (SqlWithItem) node;
      for (LockingSubquery lock : List.copyOf(pending)) {
        if (lock.query() == item.query) {
          item.query = lock.locking(item.query);
          pending.remove(lock);
        }
      }
    }
  }

  /**
   * Returns a whole statement with the remaining clauses. A subquery locks all its rows before the
   * rest runs, so the rest must have no means to need fewer of them.
   *
   * @throws ParseError 0A000 if a clause stands where it would lock nothing, or too much
   */
  SqlNode attachToQuery(SqlNode statement) {
    boolean isQuery =
        statement.isA(SqlKind.QUERY)
            || statement instanceof RowLock
            || statement instanceof WithStatement;
    for (LockingSubquery lock : pending) {
      if (!isQuery || !(isLimited(lock.query()) || readsAll(statement, lock.query()))) {
        throw ParseError.unsupported(
            lock.getParserPosition(),
            "FOR UPDATE is not supported in this subquery",
            "give it a LIMIT, or write it after the whole query or after a query of its WITH");
      }
    }
    return pending.isEmpty() || statement instanceof WithStatement
        ? attachTo(statement, 0)
        : attachTo(
            new WithStatement(statement.getParserPosition(), SqlNodeList.EMPTY, statement), 0);
  }

  private static boolean isLimited(SqlNode query) {
    return (query instanceof SqlOrderBy ordered && ordered.fetch != null)
        || (query instanceof SqlSelect select && select.getFetch() != null);
  }

  private static boolean readsAll(SqlNode statement, SqlNode subquery) {
    return statement instanceof SqlSelect select
        && select.getFrom() instanceof SqlNode from
        && SqlUtil.stripAs(from) == subquery
        && select.getWhere() == null
        && select.getHaving() == null
        && select.getFetch() == null;
  }
}

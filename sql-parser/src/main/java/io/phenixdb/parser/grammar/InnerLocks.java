package io.phenixdb.parser.grammar;

import io.phenixdb.parser.dml.LockingSubquery;
import io.phenixdb.parser.dml.ModificationShuttle;
import io.phenixdb.parser.dml.WithStatement;
import io.phenixdb.parser.error.ParseError;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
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

  /** Raises 0A000 if a clause stands where it would lock nothing. */
  void requireNone() {
    if (!pending.isEmpty()) {
      throw ParseError.unsupported(
          pending.getLast().getParserPosition(),
          "FOR UPDATE in a subquery is supported in INSERT, UPDATE, DELETE and MERGE alone",
          "write it after the whole query, or after a query of its WITH");
    }
  }
}

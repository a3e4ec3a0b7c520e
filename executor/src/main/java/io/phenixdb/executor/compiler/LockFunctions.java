package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.lock.SessionLocks;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.planner.catalog.builtin.LockFunction;
import io.phenixdb.storage.engine.AdvisoryLocks;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/** The functions for advisory locks. */
final class LockFunctions {
  private LockFunctions() {}

  /** The computation of a function. */
  static RowFunction.Factory of(LockFunction function) {
    return switch (function) {
      case PG_ADVISORY_LOCK -> take(false, false);
      case PG_ADVISORY_LOCK_SHARED -> take(true, false);
      case PG_ADVISORY_XACT_LOCK -> take(false, true);
      case PG_ADVISORY_XACT_LOCK_SHARED -> take(true, true);
      case PG_TRY_ADVISORY_LOCK -> tryTake(false, false);
      case PG_TRY_ADVISORY_LOCK_SHARED -> tryTake(true, false);
      case PG_TRY_ADVISORY_XACT_LOCK -> tryTake(false, true);
      case PG_TRY_ADVISORY_XACT_LOCK_SHARED -> tryTake(true, true);
      case PG_ADVISORY_UNLOCK -> release(false);
      case PG_ADVISORY_UNLOCK_SHARED -> release(true);
      case PG_ADVISORY_UNLOCK_ALL ->
          args ->
              (row, out) -> {
                locks(args).releaseAll();
                out.appendString("");
              };
    };
  }

  private static RowFunction.Factory take(boolean shared, boolean ofTransaction) {
    return args -> {
      SessionLocks locks = forTaking(args);
      return (row, out) -> {
        locks.take(request(args, row, shared), ofTransaction, args.context().cancellation());
        out.appendString("");
      };
    };
  }

  private static RowFunction.Factory tryTake(boolean shared, boolean ofTransaction) {
    return args -> {
      SessionLocks locks = forTaking(args);
      return (row, out) ->
          out.appendLong(locks.take(request(args, row, shared), ofTransaction, null) ? 1 : 0);
    };
  }

  private static RowFunction.Factory release(boolean shared) {
    return args ->
        (row, out) -> out.appendLong(locks(args).release(request(args, row, shared)) ? 1 : 0);
  }

  /** A lock can block writers, so it takes more than the right to read. */
  private static SessionLocks forTaking(Arguments args) {
    args.context().sessions().refuseReadOnlyToken("take advisory locks");
    return locks(args);
  }

  private static SessionLocks locks(Arguments args) {
    return args.context().sessions().locks();
  }

  private static AdvisoryLocks.Request request(Arguments args, int row, boolean shared) {
    long first = args.longAt(0, row);
    if (args.count() == 1) {
      return new AdvisoryLocks.Request(first, false, shared);
    }
    long second = args.longAt(1, row);
    if (first != (int) first || second != (int) second) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "the two numbers of an advisory lock are integers of 32 bits");
    }
    return new AdvisoryLocks.Request(
        first << Integer.SIZE | Integer.toUnsignedLong((int) second), true, shared);
  }
}

package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

/**
 * Advisory locks. The key of a lock is one number of 64 bits, or two of 32. A function without a
 * result gives an empty text.
 */
public enum LockFunction implements ScalarFunction {
  /** Takes an exclusive lock for the session. */
  PG_ADVISORY_LOCK(takes(BIGINT, BIGINT).requiring(1).gives(VARCHAR)),
  /** Takes a shared lock for the session. */
  PG_ADVISORY_LOCK_SHARED(takes(BIGINT, BIGINT).requiring(1).gives(VARCHAR)),
  /** Takes an exclusive lock for the transaction. */
  PG_ADVISORY_XACT_LOCK(takes(BIGINT, BIGINT).requiring(1).gives(VARCHAR)),
  /** Takes a shared lock for the transaction. */
  PG_ADVISORY_XACT_LOCK_SHARED(takes(BIGINT, BIGINT).requiring(1).gives(VARCHAR)),
  /** Takes an exclusive lock for the session if it is free; whether it was. */
  PG_TRY_ADVISORY_LOCK(takes(BIGINT, BIGINT).requiring(1).gives(BOOLEAN)),
  /** Takes a shared lock for the session if it is free; whether it was. */
  PG_TRY_ADVISORY_LOCK_SHARED(takes(BIGINT, BIGINT).requiring(1).gives(BOOLEAN)),
  /** Takes an exclusive lock for the transaction if it is free; whether it was. */
  PG_TRY_ADVISORY_XACT_LOCK(takes(BIGINT, BIGINT).requiring(1).gives(BOOLEAN)),
  /** Takes a shared lock for the transaction if it is free; whether it was. */
  PG_TRY_ADVISORY_XACT_LOCK_SHARED(takes(BIGINT, BIGINT).requiring(1).gives(BOOLEAN)),
  /** Releases an exclusive lock of the session; whether it had one. */
  PG_ADVISORY_UNLOCK(takes(BIGINT, BIGINT).requiring(1).gives(BOOLEAN)),
  /** Releases a shared lock of the session; whether it had one. */
  PG_ADVISORY_UNLOCK_SHARED(takes(BIGINT, BIGINT).requiring(1).gives(BOOLEAN)),
  /** Releases all locks of the session. */
  PG_ADVISORY_UNLOCK_ALL(takes().gives(VARCHAR));

  private final Declaration declaration;

  LockFunction(Declaration declaration) {
    this.declaration = declaration.varying(Stability.EFFECT).of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public boolean isVoid() {
    return switch (this) {
      case PG_ADVISORY_LOCK,
          PG_ADVISORY_LOCK_SHARED,
          PG_ADVISORY_XACT_LOCK,
          PG_ADVISORY_XACT_LOCK_SHARED,
          PG_ADVISORY_UNLOCK_ALL ->
          true;
      default -> false;
    };
  }
}

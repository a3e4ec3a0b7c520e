package io.phenixdb.hibernate;

import org.hibernate.dialect.RowLockStrategy;
import org.hibernate.dialect.lock.PessimisticLockStyle;
import org.hibernate.dialect.lock.internal.LockingSupportParameterized;
import org.hibernate.dialect.lock.internal.PostgreSQLLockingSupport;
import org.hibernate.dialect.lock.spi.ConnectionLockTimeoutStrategy;
import org.hibernate.dialect.lock.spi.LockTimeoutType;
import org.hibernate.dialect.lock.spi.OuterJoinLockingType;

/** Row locks. NOWAIT and SKIP LOCKED are clauses, and a timeout sets lock_timeout for one query. */
final class PhenixLocking extends LockingSupportParameterized {
  PhenixLocking() {
    super(
        PessimisticLockStyle.CLAUSE,
        RowLockStrategy.NONE,
        LockTimeoutType.CONNECTION,
        LockTimeoutType.QUERY,
        LockTimeoutType.QUERY,
        OuterJoinLockingType.UNSUPPORTED);
  }

  @Override
  public ConnectionLockTimeoutStrategy getConnectionLockTimeoutStrategy() {
    return PostgreSQLLockingSupport.LOCKING_SUPPORT.getConnectionLockTimeoutStrategy();
  }
}

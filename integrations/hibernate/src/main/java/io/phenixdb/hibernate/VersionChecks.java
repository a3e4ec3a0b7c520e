package io.phenixdb.hibernate;

import java.sql.SQLException;
import java.util.regex.Pattern;
import org.hibernate.JDBCException;
import org.hibernate.StaleStateException;
import org.hibernate.exception.LockAcquisitionException;
import org.jspecify.annotations.Nullable;

/** Makes optimistic locking work at REPEATABLE READ, although JPA assumes READ COMMITTED. */
final class VersionChecks {
  private static final String COMMENT = "(?is)\\s*(?:/\\*.*?\\*/\\s*)?";
  private static final Pattern VERSION_QUERY =
      Pattern.compile(COMMENT + "select [^,]+ as version_ from ");
  private static final Pattern ROW_CHANGE = Pattern.compile(COMMENT + "(?:update|delete)\\b");

  private VersionChecks() {}

  /**
   * Adds a lock to the query that checks a version before the commit. Without it, the query would
   * read the old version from the snapshot. The driver omits the lock in a read-only transaction,
   * which is consistent without it.
   */
  static String locking(String select) {
    return VERSION_QUERY.matcher(select).lookingAt()
        ? select + " for share /* unless read only */"
        : select;
  }

  /**
   * The exception for a serialization failure.
   *
   * @throws StaleStateException if the statement changes a row or checks its version. JPA and
   *     Spring both report this class as an optimistic lock failure, but a conversion cannot return
   *     it.
   */
  static JDBCException conflict(SQLException failure, String message, @Nullable String sql) {
    if (sql != null
        && (ROW_CHANGE.matcher(sql).lookingAt() || VERSION_QUERY.matcher(sql).lookingAt())) {
      StaleStateException stale = new StaleStateException(message);
      stale.initCause(failure);
      throw stale;
    }
    return new LockAcquisitionException(message, failure, sql);
  }
}

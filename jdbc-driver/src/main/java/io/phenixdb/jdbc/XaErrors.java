package io.phenixdb.jdbc;

import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import javax.transaction.xa.XAException;

/**
 * Turns SQLSTATEs into the codes of XA. A code that says "rolled back" is given only where the
 * database has said so. Stateless.
 */
final class XaErrors {
  /** The classes of errors after which it is unknown what became of the statement. */
  private static final Set<String> IN_DOUBT = Set.of("08", "57", "58", "XX");

  private XaErrors() {}

  static XAException of(int code, String message) {
    XAException error = new XAException(message);
    error.errorCode = code;
    return error;
  }

  static XAException of(int code, SQLException cause) {
    XAException error = of(code, String.valueOf(cause.getMessage()));
    error.initCause(cause);
    return error;
  }

  private static String state(SQLException failure) {
    return Objects.requireNonNullElse(failure.getSQLState(), "XX000");
  }

  static boolean isInDoubt(SQLException failure) {
    return IN_DOUBT.stream().anyMatch(state(failure)::startsWith);
  }

  /** For PREPARE TRANSACTION or COMMIT, which roll back when they fail. */
  static XAException ofEnding(SQLException failure) {
    String state = state(failure);
    // HV000 reports a commit that has reached a foreign server but not this database.
    if (isInDoubt(failure) || state.equals("HV000")) {
      return of(XAException.XAER_RMFAIL, failure);
    } else if (state.startsWith("23")) {
      return of(XAException.XA_RBINTEGRITY, failure);
    }
    return of(
        switch (state) {
          case "40001" -> XAException.XA_RBTRANSIENT;
          case "40P01" -> XAException.XA_RBDEADLOCK;
          default -> XAException.XA_RBROLLBACK;
        },
        failure);
  }

  /**
   * For COMMIT PREPARED or ROLLBACK PREPARED. After any other error than 42704 the branch may still
   * be prepared, so the transaction manager must try again.
   */
  static XAException ofFinishing(SQLException failure) {
    return of(
        state(failure).equals("42704") ? XAException.XAER_NOTA : XAException.XAER_RMFAIL, failure);
  }
}

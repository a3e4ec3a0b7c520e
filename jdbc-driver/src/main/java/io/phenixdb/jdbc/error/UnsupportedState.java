package io.phenixdb.jdbc.error;

/**
 * The SQLSTATE of an unsupported feature: {@code 0A000}, or {@code 0AP01} under HikariCP.
 *
 * <p>HikariCP treats 0A000 as a broken connection and closes it, even within a transaction. Closing
 * the last connection discards an in-memory database. HikariCP does not react to other states of
 * the same class.
 */
final class UnsupportedState {
  static final String STANDARD = "0A000";
  static final String BELOW_HIKARI = "0AP01";

  private static final String HIKARI = "com.zaxxer.hikari.";
  private static final StackWalker CALLERS = StackWalker.getInstance();

  private UnsupportedState() {}

  /** The state for who calls now. */
  static String current() {
    boolean below =
        CALLERS.walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith(HIKARI)));
    return below ? BELOW_HIKARI : STANDARD;
  }
}

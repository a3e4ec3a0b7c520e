package io.phenixdb.storage.error;

import org.jspecify.annotations.Nullable;

/**
 * The one exception of the database: a SQLSTATE, a sentence for the user and, for an error in SQL
 * text, its position.
 *
 * <p>The message says what happened, with the value, the limit and what to do. It becomes a {@code
 * SQLException} at the JDBC boundary.
 */
public final class DatabaseException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final int MAX_MESSAGE_CHARACTERS = 800;
  private static final int KEPT_CHARACTERS = 300;

  private final SqlState state;
  private final int line;
  private final int column;
  private final @Nullable String hint;
  private @Nullable ErrorSubject subject;
  private @Nullable String raisedCode;
  private @Nullable String detail;
  private @Nullable String dataType;
  private @Nullable String context;
  private transient @Nullable Violation violation;
  private boolean logged;

  /** An error without a position in the statement. */
  public DatabaseException(SqlState state, String message) {
    this(state, message, 0, 0, null, null);
  }

  /** An error caused by another one. */
  public DatabaseException(SqlState state, String message, @Nullable Throwable cause) {
    this(state, message, 0, 0, null, cause);
  }

  /**
   * An error with everything known about it.
   *
   * @param line one-based line in the statement, 0 when unknown
   * @param column one-based column in the statement, 0 when unknown
   * @param hint what to do, or null
   */
  public DatabaseException(
      SqlState state,
      String message,
      int line,
      int column,
      @Nullable String hint,
      @Nullable Throwable cause) {
    super(shortened(message), cause, true, !isAboutData(state));
    this.state = state;
    this.line = line;
    this.column = column;
    this.hint = hint == null ? null : shortened(hint);
  }

  /**
   * Whether an error is about the user's values, or raised by the user's routine. It has no stack
   * trace, which would cost more than the rest of a handler or of a safe cast.
   */
  private static boolean isAboutData(SqlState state) {
    String code = state.code();
    return code.startsWith("22") || code.startsWith("23") || code.startsWith("P0");
  }

  /** A message that quotes a long value loses its middle: both ends say what happened. */
  private static String shortened(String text) {
    if (text == null || text.length() <= MAX_MESSAGE_CHARACTERS) {
      return text;
    }
    int head = text.offsetByCodePoints(0, KEPT_CHARACTERS);
    int tail = text.offsetByCodePoints(text.length(), -KEPT_CHARACTERS);
    return head < tail ? text.substring(0, head) + " ... " + text.substring(tail) : text;
  }

  /** The same error, which tells programs what it is about. */
  public DatabaseException about(ErrorSubject names) {
    subject = names;
    return this;
  }

  /** The same error, with its words for PostgreSQL's clients. */
  public DatabaseException worded(Violation words) {
    violation = words;
    return this;
  }

  /** The words for PostgreSQL's clients that this error or its cause has, or null. */
  public @Nullable Violation violation() {
    return violation == null
            && getCause() instanceof DatabaseException cause
            && cause.state == state
        ? cause.violation()
        : violation;
  }

  /** The same error, which tells programs the data type that it is about. */
  public DatabaseException ofType(@Nullable String name) {
    dataType = name;
    return this;
  }

  /** The data type that this error or its cause concerns, or null. */
  public @Nullable String dataType() {
    return dataType == null && getCause() instanceof DatabaseException cause
        ? cause.dataType()
        : dataType;
  }

  /** The same error, which tells where it has happened, such as the line of a file. */
  public DatabaseException within(@Nullable String place) {
    context = place;
    return this;
  }

  /** Where it has happened, or null. */
  public @Nullable String context() {
    return context;
  }

  /** The object that this error or its cause concerns, or null. */
  public @Nullable ErrorSubject subject() {
    return subject != null || !(getCause() instanceof DatabaseException cause)
        ? subject
        : cause.subject();
  }

  /**
   * The same error as a routine has raised it.
   *
   * @param code any SQLSTATE, also one that {@link SqlState} lacks
   * @param moreDetail a second message, or null
   */
  public DatabaseException raised(String code, @Nullable String moreDetail) {
    raisedCode = code;
    detail = moreDetail;
    return this;
  }

  /** The SQLSTATE for clients: that of {@link #state}, unless a routine has chosen another. */
  public String code() {
    if (raisedCode != null) {
      return raisedCode;
    }
    return getCause() instanceof DatabaseException cause && cause.state == state
        ? cause.code()
        : state.code();
  }

  /**
   * Notes that this error is being logged. False if it or one of its causes was logged before, or
   * was {@link #raised}: by a routine on purpose, or by another node that has logged it.
   */
  synchronized boolean markLogged() {
    for (Throwable each = this; each != null; each = each.getCause()) {
      if (each instanceof DatabaseException error && (error.logged || error.raisedCode != null)) {
        return false;
      }
    }
    logged = true;
    return true;
  }

  /** A second message, or null. */
  public @Nullable String detail() {
    return detail;
  }

  /** The SQLSTATE of the error. */
  public SqlState state() {
    return state;
  }

  /** One-based line of the statement text, or 0. */
  public int line() {
    return line;
  }

  /** One-based column of the statement text, or 0. */
  public int column() {
    return column;
  }

  /** What the user can do about it, or null. */
  public @Nullable String hint() {
    return hint;
  }

  /** The message with its detail, for a protocol that has one text for an error. */
  public String withDetail() {
    return detail() instanceof String more
        ? getMessage() + ": " + more
        : String.valueOf(getMessage());
  }
}

package io.phenixdb.parser.datetime;

/** A text is not a valid date, time or interval. The message gives the reason without the text. */
public final class DatetimeSyntaxException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** What is wrong with the text. */
  public enum Problem {
    FORMAT("22007"),
    FIELD_RANGE("22008"),
    OFFSET_RANGE("22009"),
    INTERVAL_RANGE("22015");

    private final String sqlState;

    Problem(String sqlState) {
      this.sqlState = sqlState;
    }

    /** The SQLSTATE that PostgreSQL reports. */
    public String sqlState() {
      return sqlState;
    }
  }

  private final Problem problem;

  DatetimeSyntaxException(Problem problem, String reason) {
    super(reason, null, false, false);
    this.problem = problem;
  }

  static DatetimeSyntaxException format(String reason) {
    return new DatetimeSyntaxException(Problem.FORMAT, reason);
  }

  static DatetimeSyntaxException range(String reason) {
    return new DatetimeSyntaxException(Problem.FIELD_RANGE, reason);
  }

  /** What is wrong with the text. */
  public Problem problem() {
    return problem;
  }
}

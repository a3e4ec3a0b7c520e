package io.phenixdb.planner.syntax.error;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;

/** Turns what planning a statement raises into a {@link DatabaseException}. Stateless. */
public final class PlanningErrors {
  private PlanningErrors() {}

  /** The exception to raise in the place of a failure. */
  public static DatabaseException translate(Throwable failure) {
    return switch (failure) {
      case DatabaseException known -> known;
      case ParseError parse -> of(parse);
      case StackOverflowError depth ->
          new DatabaseException(
              SqlState.STATEMENT_TOO_COMPLEX,
              "the statement is nested too deeply to be planned",
              depth);
      case OutOfMemoryError memory -> throw memory;
      /* Calcite wraps what its rules and its metadata handlers raise. */
      default ->
          failure.getCause() instanceof Throwable cause
              ? translate(cause)
              : new DatabaseException(
                  SqlState.INTERNAL_ERROR,
                  "the statement could not be planned: " + failure,
                  failure);
    };
  }

  private static DatabaseException of(ParseError error) {
    SqlState state =
        Arrays.stream(SqlState.values())
            .filter(candidate -> candidate.code().equals(error.sqlState()))
            .findFirst()
            .orElse(SqlState.SYNTAX_ERROR);
    return new DatabaseException(
        state, error.sentence(), error.line(), error.column(), error.hint(), error);
  }
}

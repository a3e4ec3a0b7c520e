package io.phenixdb.cluster.rpc;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.InternalErrors;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.error.Violation;
import java.time.ZoneOffset;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** An error as it travels to another node. */
record RemoteError(
    SqlState state,
    String code,
    String message,
    @Nullable String detail,
    @Nullable String hint,
    @Nullable ErrorSubject subject) {
  static RemoteError of(Throwable failure) {
    return switch (failure) {
      case DatabaseException e -> copyOf(InternalErrors.reported(e));
      case CompletionException e when e.getCause() instanceof Throwable cause -> of(cause);
      case OutOfMemoryError _ ->
          of(new DatabaseException(SqlState.OUT_OF_MEMORY, "another node has run out of memory"));
      default -> copyOf(InternalErrors.reported(failure));
    };
  }

  private static RemoteError copyOf(DatabaseException e) {
    return new RemoteError(
        e.state(),
        e.code(),
        String.valueOf(e.getMessage()),
        e.violation() instanceof Violation words && e.subject() != null
            ? words.encoded(ZoneOffset.UTC)
            : e.detail(),
        e.hint(),
        e.subject());
  }

  /** Another node's shutdown is a lost connection, and must not end a session of this one. */
  DatabaseException exception() {
    if (state == SqlState.SHUTTING_DOWN) {
      return Link.lost("another node is shutting down");
    }
    DatabaseException exception = new DatabaseException(state, message, 0, 0, hint, null);
    exception =
        Violation.decoded(detail, subject) instanceof Violation words
            ? exception.raised(code, null).worded(words)
            : exception.raised(code, detail);
    return subject == null ? exception : exception.about(subject);
  }
}

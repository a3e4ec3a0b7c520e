package io.phenixdb.arrow.flight;

import io.phenixdb.arrow.format.ArrowMemory;
import io.phenixdb.executor.session.BatchFailure;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.InternalErrors;
import io.phenixdb.storage.error.SqlState;
import org.apache.arrow.flight.CallStatus;
import org.apache.arrow.flight.FlightRuntimeException;
import org.apache.arrow.memory.OutOfMemoryException;

/** Translates errors into Flight's status codes. Stateless. */
final class FlightErrors {
  private FlightErrors() {}

  static FlightRuntimeException of(Throwable failure) {
    return switch (failure) {
      case FlightRuntimeException translated -> translated;
      case BatchFailure batch -> of(batch.failure());
      case OutOfMemoryException memory -> of(ArrowMemory.exhausted(memory));
      default -> {
        DatabaseException error = InternalErrors.reported(failure);
        yield status(error.code())
            .withDescription(error.withDetail() + " (SQLSTATE " + error.code() + ")")
            .toRuntimeException();
      }
    };
  }

  static DatabaseException cancelled() {
    return new DatabaseException(SqlState.QUERY_CANCELED, "the statement was cancelled");
  }

  private static CallStatus status(String state) {
    return switch (state.substring(0, 2)) {
      case "28" -> CallStatus.UNAUTHENTICATED;
      case "0A" -> CallStatus.UNIMPLEMENTED;
      case "40" -> CallStatus.UNAVAILABLE;
      case "53" -> CallStatus.RESOURCE_EXHAUSTED;
      case "58", "XX" -> CallStatus.INTERNAL;
      default ->
          switch (state) {
            case "42501" -> CallStatus.UNAUTHORIZED;
            case "57014" -> CallStatus.CANCELLED;
            case "42P01", "3D000", "26000" -> CallStatus.NOT_FOUND;
            case "42P07", "23505" -> CallStatus.ALREADY_EXISTS;
            default -> CallStatus.INVALID_ARGUMENT;
          };
    };
  }
}

package io.phenixdb.server.telemetry;

/** Refuses a whole request with a status that no SQLSTATE stands for. */
final class HttpRefusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;

  HttpRefusal(int status, String message) {
    super(message);
    this.status = status;
  }

  int status() {
    return status;
  }
}

package io.phenixdb.server.enrol;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Limits guesses of the join secret. An attempt counts until it succeeds. Thread-safe. */
final class AttemptLimit {
  static final int PER_ADDRESS = 5;
  private static final int IN_ALL = 30;
  private static final Duration WINDOW = Duration.ofMinutes(1);

  private final List<Attempt> attempts = new ArrayList<>();
  private Instant reported = Instant.MIN;

  record Attempt(String address, Instant at) {}

  /** Counts an attempt; false if the last minute has had too many. */
  synchronized boolean begin(Attempt attempt) {
    attempts.removeIf(earlier -> !earlier.at().plus(WINDOW).isAfter(attempt.at()));
    long own =
        attempts.stream().filter(earlier -> earlier.address().equals(attempt.address())).count();
    return own < PER_ADDRESS && attempts.size() < IN_ALL && attempts.add(attempt);
  }

  synchronized void succeeded(Attempt attempt) {
    attempts.remove(attempt);
  }

  /** True once a minute, so that refused attempts cannot fill the audit trail. */
  synchronized boolean shouldReport(Instant now) {
    boolean due = !reported.plus(WINDOW).isAfter(now);
    reported = due ? now : reported;
    return due;
  }
}

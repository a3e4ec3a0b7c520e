package io.phenixdb.torture.soak;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;

/**
 * One kind of work of the application, which its clients repeat.
 *
 * @param pause between two runs of a client; zero for the transactions whose rate is judged
 */
record Task(String name, int clients, Duration pause, Body body) {
  /** One run, which raises an {@link AssertionError} for a wrong answer. */
  @FunctionalInterface
  interface Body {
    void run(Request request) throws SQLException, IOException;
  }
}

package io.phenixdb.storage.runtime.schedule;

import io.phenixdb.storage.error.DatabaseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the 1st, 2nd, 4th, 8th... repetition of a task's failure. Used by one run at a time. */
final class FailureLog {
  private static final Logger LOGGER = LoggerFactory.getLogger(Scheduler.class);

  private final String name;
  private String last = "";
  private long repeated;

  FailureLog(String name) {
    this.name = name;
  }

  void failed(Throwable failure) {
    try {
      String reason = failure.toString();
      repeated = reason.equals(last) ? repeated + 1 : 1;
      last = reason;
      if (Long.bitCount(repeated) != 1) {
        return;
      }
      if (failure instanceof DatabaseException) {
        LOGGER.warn("{} failed {} times and will be tried again: {}", name, repeated, reason);
      } else { // A defect cannot be found without its stack.
        LOGGER.error("{} failed {} times and will be tried again", name, repeated, failure);
      }
    } catch (Throwable outOfMemory) {
      last = ""; // The failure is counted, and the next one is logged.
    }
  }

  void succeeded() {
    if (repeated > 0) {
      repeated = 0;
      last = "";
      LOGGER.info("{} works again", name);
    }
  }
}

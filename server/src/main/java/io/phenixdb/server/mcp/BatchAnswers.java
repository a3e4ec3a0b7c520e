package io.phenixdb.server.mcp;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the responses to one JSON-RPC batch. Thread-safe. */
final class BatchAnswers {
  private final List<String> responses = new ArrayList<>();
  private int runningMessages;

  BatchAnswers(int messages) {
    this.runningMessages = messages;
  }

  synchronized void add(String responseJson) {
    responses.add(responseJson);
  }

  /**
   * Notes that a message of the batch has been handled.
   *
   * @return the JSON array to send after the last one; null before, and for notifications alone
   */
  synchronized @Nullable String messageEnded() {
    runningMessages--;
    return runningMessages > 0 || responses.isEmpty()
        ? null
        : "[" + String.join(",", responses) + "]";
  }
}

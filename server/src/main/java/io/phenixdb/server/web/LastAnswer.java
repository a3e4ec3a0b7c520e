package io.phenixdb.server.web;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs each numbered request of a connection at most once. A page that has lost an answer sends the
 * request again, and gets the answer of the first attempt. Thread-safe.
 */
final class LastAnswer {
  private final ReentrantLock lock = new ReentrantLock();
  private int number = Integer.MIN_VALUE;
  private @Nullable ObjectNode answer;

  /**
   * The answer of a request, for which it waits if that is running. A request that is older than
   * the last one does not run: its page has gone on without it.
   *
   * @param work gives the answer if the request is new
   */
  ObjectNode of(int request, Supplier<ObjectNode> work) {
    lock.lock();
    try {
      if (request > number) {
        number = request;
        answer = null;
        answer = work.get();
      }
      if (request < number || answer == null) {
        throw new DatabaseException(
            SqlState.PROTOCOL_VIOLATION, "the answer to request " + request + " is not kept");
      }
      return JsonNodeFactory.instance.objectNode().setAll(answer);
    } finally {
      lock.unlock();
    }
  }
}

package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.StatementActivity;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The statements of a session that have begun and not ended. Usually there is one, which has a slot
 * that is cheaper than the set. Thread-safe.
 */
final class RunningStatements {
  private final AtomicReference<@Nullable StatementActivity> first = new AtomicReference<>();
  private final Set<StatementActivity> others = ConcurrentHashMap.newKeySet();

  void add(StatementActivity statement) {
    if (!first.compareAndSet(null, statement)) {
      others.add(statement);
    }
  }

  void remove(StatementActivity statement) {
    if (!first.compareAndSet(statement, null)) {
      others.remove(statement);
    }
  }

  boolean isEmpty() {
    return first.get() == null && others.isEmpty();
  }

  List<StatementActivity> list() {
    return Stream.concat(Stream.ofNullable(first.get()), others.stream()).toList();
  }
}

package io.phenixdb.planner.catalog.registered;

import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The Java functions of one database. Thread-safe; reads take no lock. */
public final class RegisteredFunctions {
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile State state = new State(Map.of(), 0);

  private record State(Map<String, List<RegisteredFunction>> byName, long version) {}

  /** Grows with each change. A plan is valid only while this is what it was before the planning. */
  public long version() {
    return state.version();
  }

  /** The overloads of a name in any case, which are all of one kind. */
  public List<RegisteredFunction> named(String name) {
    Map<String, List<RegisteredFunction>> byName = state.byName();
    return byName.isEmpty()
        ? List.of()
        : byName.getOrDefault(name.toLowerCase(Locale.ROOT), List.of());
  }

  /** All functions, ordered by their signatures. */
  public List<RegisteredFunction> all() {
    return state.byName().values().stream().flatMap(List::stream).toList();
  }

  /** Has a cache emptied after each change, so that it keeps no class of a removed function. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /**
   * Adds all of some functions or none. Each replaces the one with its name and parameters.
   *
   * @throws DatabaseException 42723 if a name would have overloads of several kinds
   */
  public synchronized void add(List<RegisteredFunction> functions) {
    Map<String, List<RegisteredFunction>> byName = new TreeMap<>(state.byName());
    for (RegisteredFunction function : functions) {
      List<RegisteredFunction> overloads =
          new ArrayList<>(byName.getOrDefault(function.name(), List.of()));
      overloads.removeIf(other -> other.parameters().equals(function.parameters()));
      if (!overloads.isEmpty() && overloads.getFirst().kind() != function.kind()) {
        throw new DatabaseException(
            SqlState.DUPLICATE_FUNCTION,
            "%s cannot overload %s, which is another kind of function"
                .formatted(function, overloads.getFirst()));
      }
      overloads.add(function);
      // Of equally good overloads the first is chosen, so registration order must not matter.
      overloads.sort(
          Comparator.comparing((RegisteredFunction each) -> each.parameters().variadic())
              .thenComparing(RegisteredFunction::signature));
      byName.put(function.name(), List.copyOf(overloads));
    }
    publish(byName);
  }

  /** Removes the overloads of a name; false if there are none. */
  public synchronized boolean remove(String name) {
    Map<String, List<RegisteredFunction>> byName = new TreeMap<>(state.byName());
    boolean found = byName.remove(name.toLowerCase(Locale.ROOT)) != null;
    if (found) {
      publish(byName);
    }
    return found;
  }

  /** Removes all functions. */
  public synchronized void clear() {
    if (!state.byName().isEmpty()) {
      publish(Map.of());
    }
  }

  private void publish(Map<String, List<RegisteredFunction>> byName) {
    state = new State(byName, state.version() + 1);
    listeners.forEach(Runnable::run);
  }
}

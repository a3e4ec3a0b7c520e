package io.phenixdb.tools.run;

import io.phenixdb.tools.worker.Event;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What a task did and cost. The first task of a JVM also pays for its start.
 *
 * @param events one for each test
 * @param log the output of the tests
 */
record Result(Task task, List<Event> events, Duration elapsed, Duration cpu, Path log) {
  Result {
    events = List.copyOf(events);
  }

  List<Event> events(Event.Kind kind) {
    return events.stream().filter(event -> event.kind() == kind).toList();
  }

  boolean isOverBudget() {
    return cpu.compareTo(task.suite().budget()) > 0;
  }
}

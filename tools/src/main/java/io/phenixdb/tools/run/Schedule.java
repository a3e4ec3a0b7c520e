package io.phenixdb.tools.run;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Hands out tasks so that few JVMs start and all workers end together. Thread-safe.
 *
 * <p>A worker stays with its JVM while that has tasks, and takes the longest first. It then starts
 * the longest group of tasks that nobody has begun. At the end, it helps with the longest one left.
 */
final class Schedule {
  /** A group with less work left is not worth the start of a second JVM. */
  private static final double HELP_SECONDS = 10;

  /** Tasks that can share a JVM. */
  private static final class Group {
    final Task first;
    final Deque<Task> tasks = new ArrayDeque<>();
    boolean begun;

    Group(Task first) {
      this.first = first;
    }
  }

  private final List<Group> groups = new ArrayList<>();
  private final ToDoubleFunction<Task> seconds;

  Schedule(Collection<Task> tasks, ToDoubleFunction<Task> seconds) {
    this.seconds = seconds;
    for (Task task :
        tasks.stream().sorted(Comparator.comparingDouble(seconds).reversed()).toList()) {
      if (groupOf(task).isEmpty()) {
        groups.add(new Group(task));
      }
      groupOf(task).orElseThrow().tasks.add(task);
    }
  }

  /** The task for a worker that has just ended one, or is new; empty when its work is over. */
  synchronized Optional<Task> next(@Nullable Task previous) {
    Optional<Group> chosen =
        Optional.ofNullable(previous)
            .flatMap(this::groupOf)
            .filter(group -> !group.tasks.isEmpty())
            .or(this::longestOpenGroup);
    chosen.ifPresent(group -> group.begun = true);
    return chosen.map(group -> group.tasks.removeFirst());
  }

  private Optional<Group> longestOpenGroup() {
    return groups.stream()
        .filter(group -> !group.begun || secondsLeft(group) >= HELP_SECONDS)
        .max(
            Comparator.<Group, Boolean>comparing(group -> !group.begun)
                .thenComparingDouble(this::secondsLeft));
  }

  private double secondsLeft(Group group) {
    return group.tasks.stream().mapToDouble(seconds).sum();
  }

  private Optional<Group> groupOf(Task task) {
    return groups.stream().filter(group -> group.first.sharesJvmWith(task)).findAny();
  }
}

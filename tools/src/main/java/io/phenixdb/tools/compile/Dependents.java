package io.phenixdb.tools.compile;

import io.phenixdb.tools.project.SourceSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Invalidates the classes that were compiled against an old signature, by resetting the time of
 * their files. They stay invalid until some build needs them. Thread-safe.
 */
final class Dependents {
  private record Compiled(SourceSet set, ClassFacts facts) {}

  private final List<SourceSet> sets;

  Dependents(List<SourceSet> sets) {
    this.sets = sets;
  }

  /** Invalidates the users of the changed classes of a set, in it and in the sets that use it. */
  synchronized void invalidate(SourceSet origin, ClassIndex.Changes changes) throws IOException {
    if (changes.changed().isEmpty()) {
      return;
    }
    long newest = changes.changed().values().stream().max(Long::compare).orElseThrow();
    List<Compiled> older = new ArrayList<>();
    for (SourceSet set : sets) {
      if (set.equals(origin)) {
        read(set, Long.MAX_VALUE, changes.rewritten(), older);
      } else if (set.uses(origin)) {
        read(set, newest, Set.of(), older);
      }
    }
    if (older.isEmpty()) {
      return;
    }
    List<Compiled> all = new ArrayList<>(older);
    read(origin, Long.MAX_VALUE, Set.of(), all);
    Set<String> affected = withRelatives(changes.changed().keySet(), all);
    for (Compiled each : older) {
      if (each.facts().mentionsAny(affected)) {
        invalidate(each.set().classFile(each.facts().name()));
        // Maven looks only at the class that is named after the source file.
        invalidate(each.set().classFile(each.facts().source()));
      }
    }
  }

  private static void read(SourceSet set, long beforeMicros, Set<String> except, List<Compiled> to)
      throws IOException {
    for (Map.Entry<String, Path> each : set.classes().entrySet()) {
      long modified = ClassIndex.modifiedMicros(each.getValue());
      if (modified < beforeMicros && !except.contains(each.getKey())) {
        to.add(new Compiled(set, ClassFacts.of(Files.readAllBytes(each.getValue()))));
      }
    }
  }

  /**
   * Adds the subtypes of the changed classes, through which their members are also used. A changed
   * sealed class also adds its sealed supertypes, over which a switch may no longer be exhaustive.
   */
  private static Set<String> withRelatives(Set<String> changed, List<Compiled> classes) {
    Map<String, ClassFacts> byName = new HashMap<>();
    Map<String, List<String>> subtypes = new HashMap<>();
    for (Compiled each : classes) {
      byName.put(each.facts().name(), each.facts());
      for (String parent : each.facts().supertypes()) {
        subtypes.computeIfAbsent(parent, _ -> new ArrayList<>()).add(each.facts().name());
      }
    }
    Set<String> affected = closure(changed, name -> subtypes.getOrDefault(name, List.of()));
    affected.addAll(
        closure(
            changed,
            name ->
                byName.get(name) instanceof ClassFacts facts && facts.isSealed()
                    ? facts.supertypes().stream().filter(byName::containsKey).toList()
                    : List.of()));
    return affected;
  }

  private static Set<String> closure(Set<String> start, Function<String, List<String>> next) {
    Set<String> reached = new HashSet<>(start);
    Deque<String> open = new ArrayDeque<>(start);
    while (!open.isEmpty()) {
      next.apply(open.pop()).stream().filter(reached::add).forEach(open::push);
    }
    return reached;
  }

  private static void invalidate(Path classFile) throws IOException {
    if (Files.exists(classFile)) {
      Files.setLastModifiedTime(classFile, FileTime.fromMillis(ClassIndex.INVALID));
    }
  }
}

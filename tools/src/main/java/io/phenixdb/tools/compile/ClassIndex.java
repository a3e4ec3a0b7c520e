package io.phenixdb.tools.compile;

import io.phenixdb.tools.project.SourceSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The source file and the signature hash of each class of a source set, saved beside its output.
 * Comparing the class files with it finds changed signatures, whether Maven or these tools compiled
 * them. Confined to one thread.
 */
final class ClassIndex {
  /** The time of a class file that has to be compiled again. Maven also finds it stale. */
  static final long INVALID = 0;

  private record Entry(long modifiedMicros, String source, String signatureHash) {}

  /**
   * The difference between the class files and the index.
   *
   * @param changed for each class with a new signature, or deleted, when that happened
   * @param rewritten all classes that were compiled since the index was saved
   */
  record Changes(Map<String, Long> changed, Set<String> rewritten) {}

  private final SourceSet set;
  private final Path file;
  private final Map<String, Entry> entries = new HashMap<>();
  private boolean dirty;

  ClassIndex(SourceSet set) throws IOException {
    this.set = set;
    this.file = set.output().resolveSibling(set.output().getFileName() + ".index");
    if (Files.exists(file)) {
      for (String line : Files.readAllLines(file)) {
        String[] fields = line.split("\t", -1);
        entries.put(fields[0], new Entry(Long.parseLong(fields[1]), fields[2], fields[3]));
      }
    }
  }

  /** When a file was modified, or {@link #INVALID} if it does not exist. */
  static long modifiedMicros(Path file) throws IOException {
    try {
      return Files.getLastModifiedTime(file).to(TimeUnit.MICROSECONDS);
    } catch (NoSuchFileException e) {
      return INVALID;
    }
  }

  /** Reads the class files that differ from the index. */
  Changes refresh() throws IOException {
    Changes changes = new Changes(new HashMap<>(), new HashSet<>());
    Map<String, Path> classes = set.classes();
    for (Map.Entry<String, Path> each : classes.entrySet()) {
      Entry old = entries.get(each.getKey());
      long modified = modifiedMicros(each.getValue());
      if (old != null && (old.modifiedMicros() == modified || modified == INVALID)) {
        continue;
      }
      ClassFacts facts = ClassFacts.of(Files.readAllBytes(each.getValue()));
      Entry entry = new Entry(modified, facts.source(), facts.signatureHash());
      entries.put(each.getKey(), entry);
      changes.rewritten().add(each.getKey());
      if (old == null || !old.signatureHash().equals(entry.signatureHash())) {
        changes.changed().put(each.getKey(), modified);
      }
    }
    for (String name : List.copyOf(entries.keySet())) {
      if (!classes.containsKey(name)) {
        entries.remove(name);
        changes.changed().put(name, Long.MAX_VALUE);
      }
    }
    dirty |= !changes.rewritten().isEmpty() || !changes.changed().isEmpty();
    return changes;
  }

  /** The classes of each source file. */
  Map<String, List<String>> classesBySource() {
    Map<String, List<String>> classes = new HashMap<>();
    entries.forEach(
        (name, entry) -> classes.computeIfAbsent(entry.source(), _ -> new ArrayList<>()).add(name));
    return classes;
  }

  /** Call it after the dependents of the changes are invalidated, so that an abort loses none. */
  void save() throws IOException {
    if (dirty) {
      List<String> lines = new ArrayList<>();
      entries.forEach((name, entry) ->
          lines.add(
              String.join(
                  "\t",
                  name,
                  Long.toString(entry.modifiedMicros()),
                  entry.source(),
                  entry.signatureHash())));
      Path written = Files.write(file.resolveSibling(file.getFileName() + ".new"), lines);
      Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
      dirty = false;
    }
  }
}

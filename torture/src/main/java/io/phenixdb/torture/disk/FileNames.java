package io.phenixdb.torture.disk;

import io.phenixdb.torture.disk.Crash.Keep;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Which files the names of a disk mean: now, and as far as that is durable. Confined to one thread
 * at a time.
 *
 * @param <F> a file
 */
final class FileNames<F> {
  private final TreeMap<Path, F> current = new TreeMap<>();
  private final TreeMap<Path, F> durable = new TreeMap<>();
  private final List<Change<F>> pending = new ArrayList<>();

  /** A change of a folder that no sync has covered: the name is given to a file, or taken away. */
  private record Change<F>(Path name, @Nullable F file) {}

  /** What processes see. */
  TreeMap<Path, F> current() {
    return current;
  }

  /** Assigns a name durably. */
  void putDurable(Path name, F file) {
    current.put(name, file);
    durable.put(name, file);
  }

  void put(Path name, F file) {
    current.put(name, file);
    pending.add(new Change<>(name, file));
  }

  void rename(Path from, Path to) {
    F file = Objects.requireNonNull(current.remove(from));
    pending.add(new Change<>(from, null));
    put(to, file);
  }

  void delete(Path name) {
    if (current.remove(name) != null) {
      pending.add(new Change<>(name, null));
    }
  }

  void syncFolder(Path folder) {
    for (Change<F> change : pending) {
      if (folder.equals(change.name().getParent())) {
        apply(change, durable);
      }
    }
    pending.removeIf(change -> folder.equals(change.name().getParent()));
  }

  private static <F> void apply(Change<F> change, Map<Path, F> names) {
    if (change.file() == null) {
      names.remove(change.name());
    } else {
      names.put(change.name(), change.file());
    }
  }

  boolean isDirty() {
    return !pending.isEmpty();
  }

  /** The same names for copies of the files. */
  FileNames<F> copy(UnaryOperator<F> copyOf) {
    FileNames<F> copy = new FileNames<>();
    current.forEach((name, file) -> copy.current.put(name, copyOf.apply(file)));
    durable.forEach((name, file) -> copy.durable.put(name, copyOf.apply(file)));
    for (Change<F> change : pending) {
      F file = change.file();
      copy.pending.add(new Change<>(change.name(), file == null ? null : copyOf.apply(file)));
    }
    return copy;
  }

  /** What a power failure leaves of them. */
  Map<Path, F> crash(Keep keep, Random random) {
    TreeMap<Path, F> names = new TreeMap<>(durable);
    // Either a journal that ends somewhere, or a folder whose pages were written in any order.
    int end = random.nextBoolean() ? random.nextInt(pending.size() + 1) : -1;
    for (int i = 0; i < pending.size(); i++) {
      boolean kept = end >= 0 ? i < end : random.nextBoolean();
      if (keep == Keep.ALL || (keep == Keep.SOME && kept)) {
        apply(pending.get(i), names);
      }
    }
    return names;
  }
}

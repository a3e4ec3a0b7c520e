package io.phenixdb.executor.monitor.hardware;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Pins each thread that runs statements to one of the cores that the process may use. It finds the
 * threads by their names in {@code /proc}, so their pools need not know of it.
 */
final class ThreadPinning implements ProcessControl {
  /** Linux keeps the first 15 characters of a name. */
  private static final List<String> PINNED =
      List.of("phenix worker", "phenix-http", "phenix-postgres", "phenix-flight");

  private static final String ALLOWED = "Cpus_allowed_list:";

  private final Path process;
  private final SystemCalls calls;

  /** The core of each pinned thread, by its id. */
  private final Map<Integer, Integer> pinned = new HashMap<>();

  /**
   * The threads of the last pass. Those that are not pinned have the cores that they should have.
   */
  private final Set<Integer> seen = new HashSet<>();

  /**
   * Pins the threads of a process.
   *
   * @param process its folder in {@code /proc}
   */
  ThreadPinning(Path process, SystemCalls calls) {
    this.process = process;
    this.calls = calls;
  }

  @Override
  public String apply() throws IOException {
    BitSet allowed = allowedCores();
    List<Integer> threads = threads();
    if (seen.isEmpty()) {
      seen.addAll(threads); // An embedding program may have pinned threads of its own.
    }
    seen.retainAll(Set.copyOf(threads));
    pinned.keySet().retainAll(seen);
    for (int thread : threads) {
      if (!pinned.containsKey(thread) && runsStatements(thread)) {
        int core = leastUsed(allowed);
        BitSet one = new BitSet();
        one.set(core);
        setAffinity(thread, one);
        pinned.put(thread, core);
      } else if (!seen.contains(thread)) {
        setAffinity(thread, allowed); // It has inherited the core of the thread that started it.
      }
      seen.add(thread);
    }
    return pinned.size() + " threads are pinned to " + allowed.cardinality() + " cores";
  }

  @Override
  public void undo() throws IOException {
    Set<Integer> untouched = new HashSet<>(seen);
    untouched.removeAll(pinned.keySet());
    boolean changed = !seen.isEmpty();
    pinned.clear();
    seen.clear();
    if (changed) {
      BitSet allowed = allowedCores();
      for (int thread : threads()) {
        if (!untouched.contains(thread)) {
          setAffinity(thread, allowed);
        }
      }
    }
  }

  private int leastUsed(BitSet allowed) {
    return allowed.stream()
        .boxed()
        .min(Comparator.comparingInt(core -> Collections.frequency(pinned.values(), core)))
        .orElseThrow();
  }

  /** Those of the main thread, which is never pinned. */
  private BitSet allowedCores() throws IOException {
    return Files.readAllLines(process.resolve("status"), StandardCharsets.ISO_8859_1).stream()
        .filter(line -> line.startsWith(ALLOWED))
        .map(CpuList::parse)
        .filter(cores -> !cores.isEmpty())
        .findFirst()
        .orElseThrow(() -> new IOException("the system does not tell the cores of the process"));
  }

  private List<Integer> threads() throws IOException {
    try (Stream<Path> folders = Files.list(process.resolve("task"))) {
      return folders.map(task -> Integer.valueOf(task.getFileName().toString())).sorted().toList();
    }
  }

  private boolean runsStatements(int thread) {
    try {
      String name = Files.readString(task(thread).resolve("comm"), StandardCharsets.ISO_8859_1);
      return PINNED.stream().anyMatch(name::startsWith);
    } catch (IOException ended) {
      return false;
    }
  }

  private void setAffinity(int thread, BitSet cores) throws IOException {
    try {
      calls.setAffinity(thread, cores);
    } catch (IOException e) {
      if (Files.exists(task(thread))) {
        throw e;
      }
    }
  }

  private Path task(int thread) {
    return process.resolve("task").resolve(Integer.toString(thread));
  }
}

package io.phenixdb.tools.compile;

import io.phenixdb.tools.project.SourceSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Compiles what has changed, into Maven's output folders.
 *
 * <p>For each source set, after the sets that it uses:
 *
 * <ol>
 *   <li>Delete the classes whose source file is gone.
 *   <li>Invalidate the users of each class whose signature differs from the {@link ClassIndex}.
 *   <li>Compile the files that are newer than their classes, and go back to step 2.
 * </ol>
 *
 * <p>So a changed method body compiles one file. A changed signature also compiles its users.
 */
public final class IncrementalBuild {
  private final List<SourceSet> sets;
  private final Dependents dependents;
  private final Consumer<String> progress;

  /**
   * @param sets all source sets of the project
   * @param progress receives a line for each run of the compiler, from any thread
   */
  public IncrementalBuild(List<SourceSet> sets, Consumer<String> progress) {
    this.sets = List.copyOf(sets);
    this.dependents = new Dependents(this.sets);
    this.progress = progress;
  }

  /**
   * Brings some sets and the sets that they use up to date. Independent ones compile in parallel.
   *
   * @throws CompilationException if a set does not compile
   */
  public void compile(Collection<SourceSet> wanted) {
    Map<SourceSet, CompletableFuture<Void>> started = new HashMap<>();
    try (ExecutorService threads =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      startAll(wanted, started, threads).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private CompletableFuture<Void> startAll(
      Collection<SourceSet> wanted,
      Map<SourceSet, CompletableFuture<Void>> started,
      Executor threads) {
    for (SourceSet set : wanted) {
      if (!started.containsKey(set)) {
        List<SourceSet> used = sets.stream().filter(set::uses).toList();
        started.put(set, startAll(used, started, threads).thenRunAsync(() -> update(set), threads));
      }
    }
    return CompletableFuture.allOf(
        wanted.stream().map(started::get).toArray(CompletableFuture<?>[]::new));
  }

  private void update(SourceSet set) {
    try {
      Files.createDirectories(set.output());
      Resources.copy(set);
      Map<String, Path> sources = set.sources();
      ClassIndex index = new ClassIndex(set);
      propagate(set, index);
      for (Map.Entry<String, List<String>> compiled : index.classesBySource().entrySet()) {
        if (!sources.containsKey(compiled.getKey())) {
          delete(set, compiled.getValue());
          propagate(set, index);
        }
      }
      // A source file with a time in the future would stay stale for ever.
      Map<String, Path> unseen = new TreeMap<>(sources);
      for (Map<String, Path> stale = stale(set, sources, unseen, index);
          !stale.isEmpty();
          stale = stale(set, sources, unseen, index)) {
        recompile(set, stale, index.classesBySource());
        unseen.keySet().removeAll(stale.keySet());
        propagate(set, index);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void propagate(SourceSet set, ClassIndex index) throws IOException {
    dependents.invalidate(set, index.refresh());
    index.save();
  }

  /** The sources with an invalid class, and those of {@code unseen} that are newer than a class. */
  private static Map<String, Path> stale(
      SourceSet set, Map<String, Path> sources, Map<String, Path> unseen, ClassIndex index)
      throws IOException {
    Map<String, List<String>> classes = index.classesBySource();
    Map<String, Path> stale = new TreeMap<>();
    for (Map.Entry<String, Path> source : sources.entrySet()) {
      boolean seen = !unseen.containsKey(source.getKey());
      long edited = seen ? ClassIndex.INVALID : ClassIndex.modifiedMicros(source.getValue());
      List<String> withoutClasses = seen ? List.of() : List.of(source.getKey());
      for (String name : classes.getOrDefault(source.getKey(), withoutClasses)) {
        if (ClassIndex.modifiedMicros(set.classFile(name)) <= edited) {
          stale.put(source.getKey(), source.getValue());
        }
      }
    }
    return stale;
  }

  private void recompile(SourceSet set, Map<String, Path> stale, Map<String, List<String>> old)
      throws IOException {
    progress.accept("compiling " + stale.size() + " of " + set.name());
    FileTime start = FileTime.from(Instant.now());
    Map<String, byte[]> classes = Javac.compile(set, stale.values());
    // Tells ./phenix lint that the static checks have not seen these classes.
    Files.writeString(set.output().resolveSibling("unchecked"), "");
    for (String source : stale.keySet()) {
      delete(set, old.getOrDefault(source, List.of()));
    }
    for (Map.Entry<String, byte[]> each : classes.entrySet()) {
      Path file = set.classFile(each.getKey());
      Files.createDirectories(file.getParent());
      // A source that was edited during the compilation stays newer than its classes.
      Files.setLastModifiedTime(Files.write(file, each.getValue()), start);
    }
  }

  private static void delete(SourceSet set, List<String> classes) throws IOException {
    for (String name : classes) {
      Files.deleteIfExists(set.classFile(name));
    }
  }
}

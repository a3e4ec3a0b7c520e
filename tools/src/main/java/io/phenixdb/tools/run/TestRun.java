package io.phenixdb.tools.run;

import io.phenixdb.tools.coverage.Coverage;
import io.phenixdb.tools.project.Module;
import io.phenixdb.tools.project.Project;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs compiled tasks in a few JVMs, and reports on them. */
public record TestRun(Project project, TestTimes times, RunOptions options, PrintStream out) {
  /** Returns whether some test ran and none failed. */
  public boolean run(List<Task> tasks) throws IOException, InterruptedException {
    Path folder = Files.createDirectories(project.root().resolve("target"));
    List<String> flags = new ArrayList<>(options.flags());
    if (options.coverage()) {
      flags.add(Coverage.agentFlag(folder));
    }
    Report report = new Report(out, AllowedSkips.of(project.root(), options.strictSkips()));
    Schedule schedule = new Schedule(tasks, times::seconds);
    Callable<Void> worker =
        () -> {
          work(tasks, schedule, flags, report);
          return null;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(options.workers())) {
      for (Future<Void> ended : threads.invokeAll(Collections.nCopies(options.workers(), worker))) {
        ended.get();
      }
    } catch (ExecutionException e) {
      throw new IOException("a test JVM could not be used", e.getCause());
    }
    if (options.record()) {
      times.record(report.results(), allTasks());
    }
    CostTable.write(folder.resolve("test-report.tsv"), report.results(), measure(report.results()));
    return report.finish();
  }

  private void work(List<Task> tasks, Schedule schedule, List<String> flags, Report report)
      throws IOException, InterruptedException {
    Optional<Task> next = schedule.next(null);
    while (next.isPresent()) {
      try (TestJvm jvm = new TestJvm(next.get(), tasks, flags)) {
        do {
          Task task = next.get();
          Path coverage = fileOf(task, ".exec");
          Files.createDirectories(coverage.getParent());
          Files.deleteIfExists(coverage);
          report.add(
              jvm.run(task, fileOf(task, ".txt"), options.coverage() ? coverage.toString() : ""));
          next = schedule.next(task);
        } while (next.isPresent() && jvm.canRun(next.get()));
      }
    }
  }

  private static Path fileOf(Task task, String extension) {
    String name = task.className() + "-" + task.suite().label() + extension;
    return task.module().folder().resolve("target/test-logs").resolve(name);
  }

  /** Prints the coverage of the run, and returns that of each task. */
  private Map<Task, Coverage.Share> measure(List<Result> results) throws IOException {
    if (!options.coverage()) {
      return Map.of();
    }
    Map<Task, Path> files = new HashMap<>();
    results.forEach(result -> files.put(result.task(), fileOf(result.task(), ".exec")));
    files.values().removeIf(Files::notExists);
    Coverage coverage = new Coverage(files.values());
    coverage.summary(project.modules()).forEach(out::println);
    Map<Task, Coverage.Share> shares = new HashMap<>();
    for (Map.Entry<Task, Path> file : files.entrySet()) {
      shares.put(file.getKey(), coverage.shareOf(file.getValue()));
    }
    return shares;
  }

  private List<Task> allTasks() throws IOException {
    List<Task> tasks = new ArrayList<>();
    for (Module module : project.modules()) {
      tasks.addAll(Task.of(module, EnumSet.allOf(Suite.class)));
    }
    return tasks;
  }
}

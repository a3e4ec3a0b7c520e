package io.phenixdb.tools;

import io.phenixdb.tools.project.Project;
import io.phenixdb.tools.run.RunOptions;
import io.phenixdb.tools.run.Suite;
import io.phenixdb.tools.run.Task;
import io.phenixdb.tools.run.TestTimes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the command line of {@code ./phenix test}. */
final class TestCommand {
  /** More JVMs than this would need more memory than a small machine has. */
  private static final int MAX_DEFAULT_WORKERS = 4;

  private static final String CLASSES_FLAG = "-Dtest=";

  private TestCommand() {}

  static TestPlan plan(Project project, TestTimes times, Arguments arguments) throws IOException {
    Optional<Integer> build = arguments.number("--rotation");
    boolean onlyLong = arguments.flag("--long") | build.isPresent();
    int cores = Runtime.getRuntime().availableProcessors();
    RunOptions options =
        new RunOptions(
            arguments.number("--jobs").orElse(Math.clamp(cores, 2, MAX_DEFAULT_WORKERS)),
            arguments.jvmFlags(),
            arguments.flag("--coverage"),
            arguments.flag("--record"),
            arguments.flag("--strict-skips"));
    List<String> folders = arguments.operands();
    Set<Suite> suites =
        onlyLong
            ? EnumSet.of(Suite.REQUIRED, Suite.ROTATING)
            : folders.isEmpty() ? EnumSet.of(Suite.QUICK) : EnumSet.allOf(Suite.class);
    List<Task> tasks = new ArrayList<>();
    for (String pattern : classPatterns(options.flags())) {
      tasks.addAll(ClassPattern.tasks(pattern, project.modulesIn(folders), suites));
    }
    build.ifPresent(number -> tasks.removeIf(task -> !times.isDue(task, number)));
    return new TestPlan(tasks, options);
  }

  /** Surefire's way to name classes. */
  private static List<String> classPatterns(List<String> flags) {
    return flags.stream()
        .filter(flag -> flag.startsWith(CLASSES_FLAG))
        .findAny()
        .map(flag -> List.of(flag.substring(CLASSES_FLAG.length()).split(",", -1)))
        .orElse(List.of("*"));
  }
}

package io.phenixdb.tools;

import io.phenixdb.tools.project.Project;
import io.phenixdb.tools.run.RunOptions;
import io.phenixdb.tools.run.Suite;
import io.phenixdb.tools.run.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/** Reads the command line of {@code ./phenix try}: SQL scripts and test classes. */
final class TryCommand {
  private static final String SCRIPTS = "sql-tests/src/test/resources/scripts";
  private static final String EXTENSION = ".sqltest";

  /** The test classes that run scripts, by the value of {@code --on}. */
  private static final Map<String, List<String>> WAYS =
      Map.of(
          "embedded", List.of("EmbeddedScriptsTest"),
          "remote", List.of("RemoteScriptsTest"),
          "postgres", List.of("PostgresScriptsTest#all*"),
          "judge", List.of("RealPostgresScriptsTest#scripts*"),
          "shards", List.of("ShardedScriptsTest"),
          "cluster", List.of("ClusterScriptsTest#scripts*"),
          "all",
              List.of(
                  "EmbeddedScriptsTest",
                  "RemoteScriptsTest",
                  "PostgresScriptsTest#all*",
                  "ShardedScriptsTest"));

  private TryCommand() {}

  static TestPlan plan(Project project, Arguments arguments) throws IOException {
    List<String> flags = new ArrayList<>(arguments.jvmFlags());
    String ways = arguments.value("--on").orElse("embedded");
    Path folder = project.root().resolve(SCRIPTS);
    if (arguments.flag("--update")) {
      flags.add("-Dphenix.script.update=" + folder);
    }
    List<String> scripts = new ArrayList<>();
    List<String> patterns = new ArrayList<>();
    for (String operand : arguments.operands()) {
      String script = operand.replaceFirst(".*/", "").replace(EXTENSION, "") + EXTENSION;
      if (Files.exists(folder.resolve(script))) {
        scripts.add(script);
      } else {
        patterns.add(operand.replaceFirst(".*/", "").replaceFirst("\\.java$", ""));
      }
    }
    if (!scripts.isEmpty()) {
      flags.add("-Dphenix.script=" + String.join(",", scripts));
      patterns.addAll(scriptClasses(ways));
    }
    return new TestPlan(tasks(project, patterns), new RunOptions(1, flags, false, false, false));
  }

  private static List<String> scriptClasses(String ways) {
    List<String> classes = new ArrayList<>();
    for (String way : ways.split(",", -1)) {
      List<String> named = WAYS.get(way);
      if (named == null) {
        throw new IllegalArgumentException(
            "--on takes embedded, remote, postgres, judge, shards, cluster or all, not '"
                + way
                + "'");
      }
      classes.addAll(named);
    }
    return classes;
  }

  private static List<Task> tasks(Project project, List<String> patterns) throws IOException {
    if (patterns.isEmpty()) {
      throw new IllegalArgumentException("try needs a SQL script or a test class");
    }
    List<Task> tasks = new ArrayList<>();
    for (String pattern : patterns) {
      List<Task> found = ClassPattern.tasks(pattern, project.modules(), EnumSet.allOf(Suite.class));
      if (found.isEmpty()) {
        throw new IllegalArgumentException(
            "'" + pattern + "' is neither a test class nor a script in " + SCRIPTS);
      }
      tasks.addAll(found);
    }
    return tasks;
  }
}

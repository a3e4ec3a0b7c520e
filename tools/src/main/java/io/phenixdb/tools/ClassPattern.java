package io.phenixdb.tools;

import io.phenixdb.tools.project.Module;
import io.phenixdb.tools.run.Suite;
import io.phenixdb.tools.run.Task;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the tests that {@code CLASS[#method]} names. Both parts may contain {@code *}. */
final class ClassPattern {
  private ClassPattern() {}

  /** The class may be named with any end of its package. */
  static List<Task> tasks(String pattern, List<Module> modules, Set<Suite> suites)
      throws IOException {
    String[] parts = pattern.split("#", 2);
    String classes = "(.*\\.)?" + regex(parts[0]).replace(".*", "[^.]*");
    String methods = parts.length > 1 ? regex(parts[1]) : ".*";
    List<Task> tasks = new ArrayList<>();
    for (Module module : modules) {
      for (Task task : Task.of(module, suites)) {
        if (task.className().matches(classes)) {
          tasks.add(new Task(module, task.className(), task.suite(), methods));
        }
      }
    }
    return tasks;
  }

  private static String regex(String glob) {
    return Pattern.quote(glob).replace("*", "\\E.*\\Q");
  }
}

package io.phenixdb.tools.run;

import io.phenixdb.tools.project.Module;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The tests of one class in one suite: the unit that is scheduled and measured. It can be empty,
 * since only JUnit knows the tags of a class's methods.
 *
 * @param methods a regular expression for the names of the test methods
 */
public record Task(Module module, String className, Suite suite, String methods) {
  /** The names of the module's test classes, from its sources. Abstract ones are included. */
  public static List<String> classNames(Module module) throws IOException {
    return module.test().sources().keySet().stream()
        .filter(name -> name.endsWith("Test"))
        .map(name -> name.replace('/', '.'))
        .toList();
  }

  /** The tasks of a module in some suites. */
  public static List<Task> of(Module module, Set<Suite> suites) throws IOException {
    List<Task> tasks = new ArrayList<>();
    for (String className : classNames(module)) {
      for (Suite suite : suites) {
        if (suite != Suite.QUICK || !module.allTestsLong()) {
          tasks.add(new Task(module, className, suite, ".*"));
        }
      }
    }
    return tasks;
  }

  /** The class's name without its package. */
  public String simpleName() {
    return className.substring(className.lastIndexOf('.') + 1);
  }

  /** Identifies the task in reports and in the recorded times. */
  String key() {
    return module.name() + "\t" + className + "\t" + suite.label();
  }

  Path workingDirectory() {
    return suite == Suite.QUICK ? module.quickFolder() : module.folder();
  }

  List<String> flags() {
    return suite == Suite.QUICK ? module.quickFlags() : module.longFlags();
  }

  boolean sharesJvmWith(Task other) {
    return workingDirectory().equals(other.workingDirectory()) && flags().equals(other.flags());
  }

  @Override
  public String toString() {
    return module.name() + " " + simpleName() + " (" + suite.label() + ")";
  }
}

package io.phenixdb.tools;

import io.phenixdb.tools.compile.CompilationException;
import io.phenixdb.tools.compile.IncrementalBuild;
import io.phenixdb.tools.project.Module;
import io.phenixdb.tools.project.Project;
import io.phenixdb.tools.run.TestRun;
import io.phenixdb.tools.run.TestTimes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The entry point for the launcher: {@code ROOT test|try|compile [ARGUMENT...]}. The exit code is 1
 * if a test fails, 2 for a wrong command line, and 4 if the sources do not compile.
 */
public final class Main {
  private Main() {}

  public static void main(String[] words) throws IOException, InterruptedException {
    Project project = Project.read(Path.of(words[0]));
    Arguments arguments = new Arguments(List.of(words).subList(2, words.length));
    try {
      System.exit(run(project, words[1], arguments) ? 0 : 1);
    } catch (IllegalArgumentException e) {
      say(String.valueOf(e.getMessage()));
      System.exit(2);
    } catch (CompilationException e) {
      say(String.valueOf(e.getMessage()));
      System.exit(4);
    }
  }

  private static boolean run(Project project, String command, Arguments arguments)
      throws IOException, InterruptedException {
    IncrementalBuild build = new IncrementalBuild(project.sourceSets(), Main::say);
    if (command.equals("compile")) {
      build.compile(project.modulesIn(arguments.operands()).stream().map(Module::main).toList());
      return true;
    }
    TestTimes times = new TestTimes(project.root().resolve(".ci/test-times.tsv"));
    TestPlan plan =
        command.equals("try")
            ? TryCommand.plan(project, arguments)
            : TestCommand.plan(project, times, arguments);
    build.compile(plan.tasks().stream().map(task -> task.module().test()).distinct().toList());
    return new TestRun(project, times, plan.options(), System.out).run(plan.tasks());
  }

  private static void say(String message) {
    System.err.println("phenix: " + message);
  }
}

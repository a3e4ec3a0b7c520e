package io.phenixdb.tools;

import io.phenixdb.tools.run.RunOptions;
import io.phenixdb.tools.run.Task;
import java.util.List;

/** The tests that a command line asks for, and how to run them. */
record TestPlan(List<Task> tasks, RunOptions options) {
  TestPlan {
    tasks = List.copyOf(tasks);
  }
}

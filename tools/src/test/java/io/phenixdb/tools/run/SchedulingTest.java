package io.phenixdb.tools.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.tools.project.Module;
import io.phenixdb.tools.worker.Event;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which tasks a build runs, in which order, and which of them the report names. */
class SchedulingTest {
  @TempDir private Path root;

  private Task task(String module, String name, Suite suite) {
    return new Task(Modules.in(root, module, false), name, suite, ".*");
  }

  private Result result(Task task, int seconds) {
    Duration time = Duration.ofSeconds(seconds);
    return new Result(task, List.of(new Event(Event.Kind.PASSED, "", "")), time, time, root);
  }

  @Test
  void anyFourBuildsRunEachRotatingTaskOnceEvenIfTimesAreRecordedInBetween() throws IOException {
    Path file = Files.writeString(root.resolve("times.tsv"), "m\tT0\trotating\t9.0\t3\n");
    List<Task> tasks =
        IntStream.range(0, 40).mapToObj(i -> task("m", "T" + i, Suite.ROTATING)).toList();
    for (int first = 0; first < 4; first++) {
      List<Task> run = new ArrayList<>();
      for (long build : List.of(first + 0L, first + 1L, first + 2L, first + 3L)) {
        TestTimes times = new TestTimes(file);
        List<Task> due = tasks.stream().filter(task -> times.isDue(task, build)).toList();
        assertEquals(build % 4 == 2, due.contains(tasks.getFirst()));
        assertTrue(times.isDue(task("m", "T0", Suite.REQUIRED), build));
        times.record(due.stream().map(task -> result(task, 1)).toList(), tasks);
        run.addAll(due);
      }
      assertEquals(tasks.size(), run.size());
      assertEquals(Set.copyOf(tasks), Set.copyOf(run));
    }
  }

  @Test
  void onlyQuickTestsShareAJvmWithAnotherModule() {
    Module guest = Modules.in(root, "guest", "host", false);
    Task quick = new Task(guest, "T", Suite.QUICK, ".*");
    assertTrue(quick.sharesJvmWith(task("host", "T", Suite.QUICK)));
    assertFalse(quick.sharesJvmWith(task("other", "T", Suite.QUICK)));
    assertFalse(
        new Task(guest, "T", Suite.ROTATING, ".*")
            .sharesJvmWith(task("host", "T", Suite.ROTATING)));
  }

  @Test
  void aQuarterThatNoBuildWouldRunIsRefused() throws IOException {
    for (String quarter : List.of("-", "0", "5")) {
      Path file = Files.writeString(root.resolve("times.tsv"), "m\tT\trotating\t9.0\t" + quarter);
      assertThrows(IllegalArgumentException.class, () -> new TestTimes(file));
    }
  }

  @Test
  void aWorkerKeepsItsJvmAndHelpsOnlyWhereMuchIsLeft() {
    List<Task> tasks = new ArrayList<>();
    for (String name : List.of("a2", "a50", "a30", "b9", "b1")) {
      tasks.add(task(name.substring(0, 1), name, Suite.QUICK));
    }
    Schedule schedule =
        new Schedule(tasks, task -> Integer.parseInt(task.className().substring(1)));
    Task first = schedule.next(null).orElseThrow();
    Task second = schedule.next(null).orElseThrow();
    assertEquals(List.of("a50", "b9"), List.of(first.className(), second.className()));
    second = schedule.next(second).orElseThrow();
    assertEquals("b1", second.className());
    assertEquals("a30", schedule.next(second).orElseThrow().className());
    assertEquals(Optional.empty(), schedule.next(null));
    assertEquals("a2", schedule.next(first).orElseThrow().className());
    assertEquals(Optional.empty(), schedule.next(first));
  }

  @Test
  void theReportNamesTheClassesOverTheBudgetOfTheirSuite() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Report report =
        new Report(
            new PrintStream(bytes, true, StandardCharsets.UTF_8), new AllowedSkips(Set.of(), true));
    report.add(result(task("m", "Slow", Suite.QUICK), 30));
    report.add(result(task("m", "Fast", Suite.QUICK), 1));
    report.add(result(task("m", "Long", Suite.ROTATING), 30));
    assertTrue(report.finish());
    assertEquals(
        List.of("over budget: m Slow (quick) took 30 s of CPU time, of 10 s"),
        bytes
            .toString(StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.startsWith("over"))
            .toList());
  }
}

package io.phenixdb.tools.run;

import io.phenixdb.tools.project.SourceSet;
import io.phenixdb.tools.worker.Event;
import io.phenixdb.tools.worker.Request;
import io.phenixdb.tools.worker.Worker;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A {@link Worker} process. Confined to one thread, which closes it. */
final class TestJvm implements AutoCloseable {
  /** JUnit interrupts a test that hangs. This limit ends one that ignores the interrupt. */
  private static final long TASK_LIMIT_MINUTES = 40;

  private static final long EXIT_LIMIT_SECONDS = 30;

  private final Task first;
  private final Process process;
  private final BufferedReader output;
  private final Writer input;
  private final boolean limited;
  private final Thread killOnExit = new Thread(this::kill);

  /** Starts a JVM, with further flags, for a task and all others of the run that can share it. */
  TestJvm(Task first, List<Task> run, List<String> flags) throws IOException {
    StringJoiner classPath = new StringJoiner(File.pathSeparator);
    List<SourceSet> tests =
        run.stream().filter(first::sharesJvmWith).map(task -> task.module().test()).toList();
    // Test classes come first, so that their service providers precede those of the product.
    Stream.concat(
            tests.stream().map(SourceSet::output),
            tests.stream().flatMap(set -> set.classPath().stream()))
        .distinct()
        .forEach(entry -> classPath.add(entry.toString()));
    classPath.add(workerClasses().toString());
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(first.flags());
    command.addAll(flags);
    command.addAll(List.of("-cp", classPath.toString(), Worker.class.getName()));
    this.first = first;
    this.limited = !flags.contains("-Djunit.jupiter.execution.timeout.mode=disabled");
    this.process =
        new ProcessBuilder(command)
            .directory(first.workingDirectory().toFile())
            .redirectErrorStream(true)
            .start();
    this.output = process.inputReader(StandardCharsets.UTF_8);
    this.input = process.outputWriter(StandardCharsets.UTF_8);
    Runtime.getRuntime().addShutdownHook(killOnExit);
  }

  private static Path workerClasses() {
    try {
      return Path.of(Worker.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  boolean canRun(Task task) {
    return process.isAlive() && first.sharesJvmWith(task);
  }

  /** Runs a task, and writes its output to a log. If the JVM ends meanwhile, the task fails. */
  Result run(Task task, Path log, String coverageFile) throws IOException {
    long start = System.nanoTime();
    CompletableFuture<Void> running = new CompletableFuture<>();
    if (limited) {
      var _ =
          running
              .orTimeout(TASK_LIMIT_MINUTES, TimeUnit.MINUTES)
              .exceptionally(_ -> {
                kill();
                return null;
              });
    }
    List<Event> events = new ArrayList<>();
    try (Writer lines = Files.newBufferedWriter(log)) {
      String tags = task.suite().tags(task.module().allTestsLong());
      input.write(
          new Request(task.className(), task.methods(), tags, coverageFile).encode() + "\n");
      input.flush();
      Duration cpu = readEvents(events, lines);
      return new Result(task, events, Duration.ofNanos(System.nanoTime() - start), cpu, log);
    } finally {
      running.complete(null);
    }
  }

  /** Reads to the end of the task, and returns its CPU time. */
  private Duration readEvents(List<Event> events, Writer log) throws IOException {
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      Optional<Event> event = Event.decode(line);
      if (event.isEmpty()) {
        log.append(line).append('\n').flush();
      } else if (event.get().kind() == Event.Kind.DONE) {
        return Duration.ofMillis(Long.parseLong(event.get().detail()));
      } else {
        events.add(event.get());
        log.append(
            event.get().kind() + " " + event.get().test() + ": " + event.get().detail() + "\n");
      }
    }
    int status = process.onExit().join().exitValue();
    events.add(new Event(Event.Kind.FAILED, "", "the test JVM ended with status " + status));
    return Duration.ZERO;
  }

  private void kill() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.toHandle().destroyForcibly();
  }

  /** Lets the JVM run its shutdown hooks, which stop the servers that tests have started. */
  @Override
  public void close() throws IOException, InterruptedException {
    try {
      if (process.isAlive()) {
        input.close();
        process.waitFor(EXIT_LIMIT_SECONDS, TimeUnit.SECONDS);
      }
    } finally {
      kill();
      output.close();
      Runtime.getRuntime().removeShutdownHook(killOnExit);
    }
  }
}

package io.phenixdb.sqltests.twophase;

import io.phenixdb.server.demo.NodeProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A JVM with the class path of the tests. Closing kills it. */
record JavaProcess(Process process, BufferedReader output, Path log) implements AutoCloseable {
  /** Starts a main class, whose errors are appended to a file. */
  static JavaProcess start(Path log, String mainClass, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1"));
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.matches("--(add-|enable-native|sun-misc).*|-Dchronicle.*"))
        .forEach(command::add);
    command.addAll(List.of("-cp", NodeProcess.ownClassPath(), mainClass));
    command.addAll(arguments);
    Process process =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    return new JavaProcess(process, process.inputReader(), log);
  }

  /** The next line that it has printed, or null once it has ended. */
  @Nullable String nextLine() throws IOException {
    return output.readLine();
  }

  /** The next line of a process that must not have ended. */
  String requireLine() throws IOException {
    String line = nextLine();
    if (line == null) {
      throw new IOException("the process has ended:\n" + Files.readString(log));
    }
    return line;
  }

  /** Sends it SIGKILL, and waits until it is gone. What it has printed can still be read. */
  @Override
  public void close() {
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }
}

package io.phenixdb.benchmarks.remote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The CPU time of the server processes that this JVM has started, without that of their JIT
 * compilers. It reads Linux's {@code /proc}.
 */
final class ServerCpu {
  /** Keeps the compiler threads alive, so that their time can be subtracted. */
  static final String FLAG = "-XX:-UseDynamicNumberOfCompilerThreads";

  private static final Path PROCESSES = Path.of("/proc");
  private static final long MICROS_PER_TICK = 10_000;

  /** The position of the user time among the fields after the name. The system time follows. */
  private static final int USER_TICKS = 11;

  private final List<ProcessHandle> servers = ProcessHandle.current().children().toList();

  static boolean isAvailable() {
    return Files.isReadable(PROCESSES.resolve("self/stat"));
  }

  /** The sum over the servers that ran when this object was created. */
  long micros() throws IOException {
    long ticks = 0;
    for (ProcessHandle server : servers) {
      Path process = PROCESSES.resolve(Long.toString(server.pid()));
      ticks += ticks(Files.readString(process.resolve("stat")));
      try (Stream<Path> threads = Files.list(process.resolve("task"))) {
        for (Path thread : threads.toList()) {
          ticks -= compilerTicks(thread);
        }
      }
    }
    return ticks * MICROS_PER_TICK;
  }

  private static long compilerTicks(Path thread) throws IOException {
    try {
      String stat = Files.readString(thread.resolve("stat"));
      return stat.contains(" CompilerThre)") ? ticks(stat) : 0;
    } catch (IOException e) {
      if (e instanceof NoSuchFileException || !Files.exists(thread)) {
        return 0; // The thread has ended, so it was no compiler.
      }
      throw e;
    }
  }

  private static long ticks(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[USER_TICKS + 1]);
  }
}

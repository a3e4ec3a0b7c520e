package io.phenixdb.tools.worker;

import com.sun.management.OperatingSystemMXBean;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** A test JVM. Runs each {@link Request} of its standard input, and exits when that ends. */
public final class Worker {
  private static final Path PROCESS_STATUS = Path.of("/proc/self/stat");
  private static final int MILLIS_PER_TICK = 10;

  private Worker() {}

  public static void main(String[] arguments) {
    BufferedReader requests =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    System.setIn(InputStream.nullInputStream());
    // With one stream for all output, no line of a test can land inside an event.
    PrintStream out = System.out;
    System.setErr(out);
    try {
      serve(requests, event -> out.println(event.encode()));
    } catch (Throwable e) {
      e.printStackTrace(out);
      System.exit(1);
    }
    System.exit(0); // Tests may have left threads behind.
  }

  private static void serve(BufferedReader requests, Consumer<Event> events)
      throws IOException, ReflectiveOperationException {
    Launcher launcher = LauncherFactory.create();
    long chargedMillis = 0;
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      Request request = Request.decode(line);
      launcher.execute(discovery(request), new EventListener(events));
      Thread.interrupted();
      if (!request.coverageFile().isEmpty()) {
        Files.write(Path.of(request.coverageFile()), takeCoverage());
      }
      long usedMillis = cpuMillis();
      events.accept(new Event(Event.Kind.DONE, "", Long.toString(usedMillis - chargedMillis)));
      chargedMillis = usedMillis;
    }
  }

  private static LauncherDiscoveryRequest discovery(Request request) {
    PostDiscoveryFilter methods =
        test ->
            FilterResult.includedIf(
                EventListener.methodName(test.getSource()).matches(request.methods()));
    return LauncherDiscoveryRequestBuilder.request()
        .selectors(DiscoverySelectors.selectClass(request.className()))
        .filters(TagFilter.includeTags(request.tags()), methods)
        .build();
  }

  /** Returns and resets the data of JaCoCo's agent, which is not on the compiler's class path. */
  private static byte[] takeCoverage() throws ReflectiveOperationException {
    Object agent = Class.forName("org.jacoco.agent.rt.RT").getMethod("getAgent").invoke(null);
    return (byte[])
        Class.forName("org.jacoco.agent.rt.IAgent")
            .getMethod("getExecutionData", boolean.class)
            .invoke(agent, true);
  }

  /** The CPU time of this JVM, and on Linux also that of the processes that it has waited for. */
  private static long cpuMillis() throws IOException {
    long millis =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime()
            / 1_000_000;
    if (Files.isReadable(PROCESS_STATUS)) {
      String status = Files.readString(PROCESS_STATUS);
      // After the command's name, fields 14 and 15 are cutime and cstime: see proc_pid_stat(5).
      String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
      millis += (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) * MILLIS_PER_TICK;
    }
    return millis;
  }
}

package io.phenixdb.tools.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The recorded time of each task, which orders the work, and its quarter of the rotation.
 *
 * <p>A quarter never changes by itself, so four builds in a row run every test even if classes are
 * added or measured again in between. A class without a record gets its quarter from its name.
 */
public final class TestTimes {
  /** The number of builds after which the rotation repeats. */
  public static final int QUARTERS = 4;

  private static final String HEADER = "module\tclass\tsuite\tseconds\tquarter";
  private static final double UNKNOWN_SECONDS = 0.01;

  private record Entry(double seconds, int quarter) {}

  private final Path file;
  private final Map<String, Entry> entries = new TreeMap<>();

  /** Reads the file, which need not exist. */
  public TestTimes(Path file) throws IOException {
    this.file = file;
    for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      if (!line.equals(HEADER)) {
        String[] fields = line.split("\t", -1);
        int quarter = fields[4].equals("-") ? 0 : Integer.parseInt(fields[4]);
        if (line.contains("\t" + Suite.ROTATING.label() + "\t")
            && (quarter < 1 || quarter > QUARTERS)) {
          throw new IllegalArgumentException(file + ": the quarter must be 1 to 4 in: " + line);
        }
        entries.put(
            String.join("\t", fields[0], fields[1], fields[2]),
            new Entry(Double.parseDouble(fields[3]), quarter));
      }
    }
  }

  double seconds(Task task) {
    return entries.get(task.key()) instanceof Entry entry ? entry.seconds() : UNKNOWN_SECONDS;
  }

  /** Whether the build with this number runs a task. */
  public boolean isDue(Task task, long build) {
    return task.suite() != Suite.ROTATING || quarter(task) == Math.floorMod(build, QUARTERS) + 1;
  }

  private int quarter(Task task) {
    return entries.get(task.key()) instanceof Entry entry
        ? entry.quarter()
        : Math.floorMod(task.className().hashCode(), QUARTERS) + 1;
  }

  /** Saves the times of a run, and drops the records of tasks that are empty or no longer exist. */
  void record(Collection<Result> results, Collection<Task> existing) throws IOException {
    entries.keySet().retainAll(existing.stream().map(Task::key).toList());
    for (Result result : results) {
      Task task = result.task();
      if (result.events().isEmpty()) {
        entries.remove(task.key());
      } else {
        int quarter = task.suite() == Suite.ROTATING ? quarter(task) : 0;
        entries.put(task.key(), new Entry(result.elapsed().toMillis() / 1000.0, quarter));
      }
    }
    List<String> lines = new ArrayList<>(List.of(HEADER));
    entries.forEach((key, entry) ->
        lines.add(
            String.format(
                Locale.ROOT,
                "%s\t%.1f\t%s",
                key,
                entry.seconds(),
                entry.quarter() == 0 ? "-" : entry.quarter())));
    Files.write(file, lines);
  }
}

package io.phenixdb.tools.run;

import java.util.List;

/**
 * How tests are run.
 *
 * @param workers the number of test JVMs at a time
 * @param flags further flags for them, such as {@code -Dphenix.test.scale=50}
 * @param coverage whether JaCoCo measures each task
 * @param record whether the times replace the recorded ones
 * @param strictSkips whether a skipped test fails the run unless it is listed with a reason
 */
public record RunOptions(
    int workers, List<String> flags, boolean coverage, boolean record, boolean strictSkips) {
  public RunOptions {
    if (workers < 1) {
      throw new IllegalArgumentException("--jobs must be at least 1, not " + workers);
    }
    flags = List.copyOf(flags);
  }
}

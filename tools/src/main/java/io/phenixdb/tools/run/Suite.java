package io.phenixdb.tools.run;

import java.time.Duration;
import java.util.Locale;

/** The three disjoint groups of tests, with the CPU time that one class may take in each. */
public enum Suite {
  /** Tests without the tag {@code long}. */
  QUICK("!long", Duration.ofSeconds(10)),
  /** Long tests that every build runs. */
  REQUIRED("long & required", Duration.ofMinutes(2)),
  /** The other long tests, of which a build runs one quarter. */
  ROTATING("long & !required", Duration.ofMinutes(2));

  private final String tags;
  private final Duration budget;

  Suite(String tags, Duration budget) {
    this.tags = tags;
    this.budget = budget;
  }

  /** The JUnit tag expression of this suite, in a module whose tests may all count as long. */
  String tags(boolean allTestsLong) {
    return allTestsLong ? tags.replace("long", "(any() | none())") : tags;
  }

  Duration budget() {
    return budget;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}

package io.phenixdb.jdbc.rollout;

import java.util.concurrent.ThreadLocalRandom;

/**
 * The settings of a rollout that can change while it runs.
 *
 * @param readPercent the percentage of reads that the new database answers
 * @param shadowPercent the percentage of the other reads that are shadowed
 */
record Settings(double readPercent, double shadowPercent, Writes writes) {
  /** Where writes go. */
  enum Writes {
    OLD,
    BOTH,
    NEW;

    static Writes named(String name) {
      for (Writes each : values()) {
        if (each.name().equalsIgnoreCase(name)) {
          return each;
        }
      }
      throw new IllegalArgumentException("writes must be old, both or new");
    }
  }

  Settings {
    checkPercent("readPercent", readPercent);
    checkPercent("shadowPercent", shadowPercent);
  }

  private static void checkPercent(String name, double percent) {
    if (!(percent >= 0 && percent <= 100)) {
      throw new IllegalArgumentException(name + " is " + percent + "; it must be from 0 to 100");
    }
  }

  boolean drawsNewRead() {
    return draws(readPercent);
  }

  boolean drawsShadow() {
    return draws(shadowPercent);
  }

  private static boolean draws(double percent) {
    return percent > 0 && ThreadLocalRandom.current().nextDouble() * 100 < percent;
  }
}

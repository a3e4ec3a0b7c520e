package io.phenixdb.sqltests.judge;

import io.phenixdb.sqltests.generator.Generator;
import io.phenixdb.sqltests.generator.Sql;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;

/** Looks for wrong answers, one random schema after the other. Confined to one thread. */
public final class Search {
  /** Enough replays to remove most statements and rows from a finding. */
  public static final int USUAL_REPLAYS = 70;

  private static final int STEPS_A_SCHEMA = 70;

  private final Report report;
  private final int maxReplays;

  /**
   * A search that adds to a report.
   *
   * @param maxReplays bounds the work of removing the statements that a finding does not need
   */
  public Search(Report report, int maxReplays) {
    this.report = report;
    this.maxReplays = maxReplays;
  }

  /** Tries one schema. The seed decides it and all statements. */
  public void run(Setup setup, long seed) {
    try (Outside outside = new Outside(setup)) {
      Generator generator = new Generator(seed, outside.surroundings());
      run(setup, seed, generator);
    }
  }

  private void run(Setup setup, long seed, Generator generator) {
    List<Step> history = new ArrayList<>();
    report.add(Report.STATEMENTS, "schemas");
    try (Trial trial = new Trial(setup, new IdentityHashMap<>())) {
      for (Step step : steps(generator, setup, new Random(seed))) {
        if (trial.run(step, report) instanceof Difference difference) {
          String script = new Reduction(trial, history, step, difference).script(maxReplays);
          report.found("-- Schema " + seed + ", " + setup + "\n" + script);
          // Replays use the same database of PostgreSQL.
          if (difference.committed() || maxReplays > 0) {
            break;
          }
        } else if (trial.hasChanged()) {
          history.add(step);
        }
      }
      trial.engine().addCoverageTo(report);
    }
  }

  private static List<Step> steps(Generator generator, Setup setup, Random random) {
    List<Step> steps = new ArrayList<>();
    List<Sql> definitions = generator.definitions();
    definitions.forEach(sql -> steps.add(new Step.Command(sql)));
    for (int i = random.nextInt(3); i > 0; i--) {
      steps.add(definitions.size() - 1, new Step.Command(generator.maintenance()));
    }
    List<Step> queries = new ArrayList<>();
    boolean inTransaction = false;
    for (int i = 0; i < STEPS_A_SCHEMA; i++) {
      int kind = random.nextInt(100);
      if (kind < 3) {
        steps.add(new Step.Command(inTransaction ? Trial.COMMIT : Trial.BEGIN));
        inTransaction = !inTransaction;
      } else if (kind < 6 && !inTransaction && !generator.hasPolicies()) {
        steps.add(
            new Step.Command(
                setup.onDisk() && random.nextBoolean() ? Engine.REOPEN : generator.maintenance()));
      } else if (kind < 20) {
        steps.add(new Step.Change(generator.modification(), ways(random), random.nextInt(3) == 0));
      } else if (kind < 23 && !queries.isEmpty()) {
        // Its plans are cached, and the rows may have changed.
        steps.add(queries.get(random.nextInt(queries.size())));
      } else {
        queries.add(new Step.Query(generator.query(), ways(random)));
        steps.add(queries.getLast());
      }
    }
    if (setup.tuned()) {
      // By now they have their indexes.
      steps.addAll(steps.stream().filter(step -> !(step instanceof Step.Command)).toList());
    }
    return steps;
  }

  /** The plan that users get, and a perturbed one. */
  private static List<Way> ways(Random random) {
    Way.Preparation[] all = Way.Preparation.values();
    return List.of(
        new Way(all[random.nextInt(all.length)], 0),
        new Way(all[random.nextInt(all.length)], 1 + random.nextInt(1_000_000)));
  }
}

package io.phenixdb.storage.database;

import io.phenixdb.storage.database.learning.EdgeLearner;
import io.phenixdb.storage.runtime.schedule.Activity;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The background work that an open engine repeats, and its intervals. */
record RecurringTasks(StorageDatabase engine, @Nullable RemoteUpkeep remote) {
  static final String MAINTENANCE = "maintenance";
  private static final long MAINTENANCE_PAUSE_MILLIS = 500;
  private static final Duration INDEX_PAUSE = Duration.ofMillis(50);
  private static final Duration NO_INDEX_PAUSE = Duration.ofMillis(500);
  private static final long KEY_MERGE_PAUSE_MILLIS = 200;
  private static final long JOURNAL_PAUSE_MILLIS = 100;
  private static final long LEARNING_PAUSE_MILLIS = 1_000;
  private static final long POLICY_PAUSE_MILLIS = 60_000;
  private static final long HEAT_PAUSE_MILLIS = 10_000;
  private static final long KEYS_PAUSE_MILLIS = 60_000;
  private static final long REMOTE_PAUSE_MILLIS = 2_000;
  private static final long TOKEN_PAUSE_MILLIS = 1_000;

  /** Shard 0 also does the work that concerns the database as a whole. */
  void schedule() {
    Scheduler background = engine.background();
    StorageDatabase.Parts parts = engine.parts();
    Maintenance maintenance = engine.maintenance();
    Activity activity = engine.state().snapshots().activity();
    boolean first = parts.shard().number() == 0;
    background.poll(MAINTENANCE, MAINTENANCE_PAUSE_MILLIS, activity, maintenance::maintainRows);
    background.poll(
        "key-merges", KEY_MERGE_PAUSE_MILLIS, activity, parts.checkpointer()::maintainKeys);
    background.poll(
        IndexBuildWaiter.TASK,
        INDEX_PAUSE,
        activity,
        _ -> {
          engine.maintainIndexes();
          return engine.state().followers().isEmpty() ? NO_INDEX_PAUSE : INDEX_PAUSE;
        });
    JournalFeeder journal = parts.journal();
    if (journal != null) {
      background.poll("journal", JOURNAL_PAUSE_MILLIS, activity, journal::feed);
      background.repeat("journal-age", POLICY_PAUSE_MILLIS, journal::retain);
    }
    EdgeLearner learner = parts.learner();
    if (learner.takesReads()) {
      background.poll(
          "learning",
          LEARNING_PAUSE_MILLIS,
          activity,
          () -> {
            if (engine.mayWrite() || engine.writesOnEveryNode()) {
              learner.run(engine.mayWrite());
            } else {
              learner.discard();
            }
          });
    }
    if (first && parts.encryption().hasToken()) {
      background.repeat("vault-token", TOKEN_PAUSE_MILLIS, parts.encryption()::renewToken);
    }
    background.poll("heat", HEAT_PAUSE_MILLIS, activity, engine::followHeat);
    if (first || parts.log().isShared()) {
      background.repeat(
          "tiers",
          POLICY_PAUSE_MILLIS,
          () -> engine.tiering().applyPolicies(AgeRules.Moves.BATCHED));
    }
    background.repeat("keys", KEYS_PAUSE_MILLIS, maintenance::saveKeys);
    if (remote != null) {
      background.poll("remote-tiers", REMOTE_PAUSE_MILLIS, activity, remote::run);
    }
  }
}

package io.phenixdb.storage.database.learning;

import io.phenixdb.storage.database.learning.LearnerWrites.Turn;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.table.learned.EdgeCounts;
import io.phenixdb.storage.table.search.CountKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Tidies one learned table. It deletes the counts that have decayed, and those without an edge,
 * which earlier releases left behind. It prunes the shortcuts that have stayed unlikely.
 */
record Sweep(LearnerWrites writes, long nowMillis) {
  private static final double MIN_PROBABILITY = 0.01;
  private static final long UNLIKELY_MILLIS = TimeUnit.DAYS.toMillis(30);

  /** A tenant that was silent for this long chooses its half-life anew. */
  private static final long SILENT_MILLIS = TimeUnit.DAYS.toMillis(10 * 365);

  private enum Step {
    KEEP,
    FORGET,
    MARK,
    PRUNE
  }

  /** Looks for work in one snapshot, and decides again in the transactions that do it. */
  void run() {
    List<CountKey> due = new ArrayList<>();
    writes.read(turn -> {
      LearnedEdges learned = turn.learned(nowMillis);
      turn.counts()
          .forEach((key, use) -> {
            if (step(learned, key, use) != Step.KEEP) {
              due.add(key);
            }
          });
    });
    var _ = writes.write(due, this::tidy);
  }

  private Step step(LearnedEdges learned, CountKey key, EdgeUse use) {
    if (!key.isOfEdge()) {
      return nowMillis - use.lastMillis() >= SILENT_MILLIS ? Step.FORGET : Step.KEEP;
    }
    long[] edges = learned.edgesBetween(key.source(), key.destination());
    if (edges.length == 0 || !use.isShortcut()) {
      return edges.length == 0 || use.isForgotten(nowMillis) ? Step.FORGET : Step.KEEP;
    }
    boolean wasUnlikely = use.unlikelySinceMillis() != EdgeUse.LIKELY;
    boolean unlikely =
        learned.probabilities(edges)[0] < MIN_PROBABILITY || use.isForgotten(nowMillis);
    if (unlikely != wasUnlikely) {
      return Step.MARK;
    }
    return unlikely && nowMillis - use.unlikelySinceMillis() >= UNLIKELY_MILLIS
        ? Step.PRUNE
        : Step.KEEP;
  }

  private void tidy(Turn turn, List<CountKey> keys) {
    EdgeCounts counts = turn.counts();
    LearnedEdges learned = turn.learned(nowMillis);
    EdgeUse[] uses = counts.of(keys);
    List<CountKey> forgotten = new ArrayList<>();
    Map<CountKey, EdgeUse> marked = new LinkedHashMap<>();
    LongStream.Builder pruned = LongStream.builder();
    for (int i = 0; i < uses.length; i++) {
      CountKey key = keys.get(i);
      boolean likely = uses[i].unlikelySinceMillis() == EdgeUse.LIKELY;
      switch (step(learned, key, uses[i])) {
        case KEEP -> {}
        case FORGET -> forgotten.add(key);
        case MARK -> marked.put(key, uses[i].unlikelySince(likely ? nowMillis : EdgeUse.LIKELY));
        case PRUNE ->
            counts
                .withKey(key, learned.edgesBetween(key.source(), key.destination()))
                .forEach(pruned);
      }
    }
    counts.remove(forgotten);
    counts.put(marked);
    Shortcuts.delete(turn.transaction(), counts.edges(), pruned.build().toArray());
  }
}

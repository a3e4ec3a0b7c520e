package io.phenixdb.storage.database.learning;

import io.phenixdb.storage.database.learning.LearnerWrites.Turn;
import io.phenixdb.storage.engine.EdgeLearning.MissingEdge;
import io.phenixdb.storage.engine.EdgeLearning.UsedEdge;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.index.pgm.HalfLives;
import io.phenixdb.storage.table.learned.EdgeCounts;
import io.phenixdb.storage.table.search.CountKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The uses of one edge table that are not written yet. They name row versions, so an edge that
 * takes the key of a deleted one gets none of them. Confined to the learner.
 */
final class PendingUses {
  /** Edges that wait for a turn; the uses of more are dropped. */
  private static final int MAX_EDGES = 1 << 17;

  /**
   * The edges that are read in one turn to predict the uses of a tenant. More cost more than they
   * show.
   */
  private static final int PREDICTION_BUDGET = 64;

  /** A prediction costs at least as much as reading so many edges. */
  private static final int LEAST_PREDICTION_COST = 4;

  private final LearnerWrites writes;
  private final Shortcuts shortcuts;
  private final Map<Long, Use> uses = new LinkedHashMap<>();

  /** How often an edge was used, and when last, in milliseconds since 1970. */
  private record Use(long rowId, int times, long lastMillis) {
    Use and(Use other) {
      return new Use(rowId, times + other.times, Math.max(lastMillis, other.lastMillis));
    }
  }

  PendingUses(LearnerWrites writes) {
    this.writes = writes;
    this.shortcuts = new Shortcuts(writes);
  }

  void add(UsedEdge edge, long atMillis) {
    if (uses.size() < MAX_EDGES || uses.containsKey(edge.rowId())) {
      uses.merge(edge.rowId(), new Use(edge.rowId(), 1, atMillis), Use::and);
    }
  }

  void add(MissingEdge edge) {
    shortcuts.add(edge);
  }

  /** Writes the uses and returns the number of their edges. Those of locked edges stay pending. */
  long write(long nowMillis) {
    List<Use> taken = List.copyOf(uses.values());
    uses.clear();
    Map<Long, Integer> predicted = new HashMap<>();
    writes
        .write(taken, (turn, some) -> write(turn, some, predicted, nowMillis))
        .forEach(use -> uses.put(use.rowId, use));
    shortcuts.insert(nowMillis);
    return taken.size() - uses.size();
  }

  private void write(Turn turn, List<Use> some, Map<Long, Integer> predicted, long nowMillis) {
    EdgeCounts counts = turn.counts();
    TableReader edges = turn.transaction().read(counts.edges());
    long[] rows = new long[some.size()];
    List<Use> standing = new ArrayList<>(some.size());
    for (Use use : some) {
      if (edges.visible(use.rowId)) {
        rows[standing.size()] = use.rowId;
        standing.add(use);
      }
    }
    long[] used = Arrays.copyOf(rows, standing.size());
    counts.tryChange(
        used,
        (i, before) -> before.used(standing.get(i).times, standing.get(i).lastMillis),
        halfLives(turn.learned(nowMillis), used, predicted, nowMillis));
    // A later deletion of an edge waits for the lock of its count. An earlier one is seen here.
    // A lock of the edge itself would make transactions fail that update it above READ COMMITTED.
    writes.read(now -> {
      if (!Arrays.stream(used).allMatch(now.transaction().read(counts.edges())::visible)) {
        throw LearnerWrites.busy();
      }
    });
  }

  /**
   * The rows that tell how well the half-lives of each tenant have predicted, up to these uses.
   *
   * @param predicted what each tenant has spent of the budget of this turn
   */
  private static Map<CountKey, EdgeUse> halfLives(
      LearnedEdges learned, long[] rows, Map<Long, Integer> predicted, long nowMillis) {
    long[] tenants = learned.tenants(rows);
    Map<Long, HalfLives> scores = new LinkedHashMap<>();
    for (int i = 0; i < rows.length; i++) {
      if (tenants[i] != LearnedEdges.UNKNOWN_TENANT
          && predicted.getOrDefault(tenants[i], 0) < PREDICTION_BUDGET) {
        HalfLives before = scores.computeIfAbsent(tenants[i], learned::halfLives);
        LearnedEdges.Prediction prediction = learned.predict(rows[i]);
        scores.put(tenants[i], before.told(prediction.probabilities()));
        predicted.merge(
            tenants[i], Math.max(LEAST_PREDICTION_COST, prediction.among()), Integer::sum);
      }
    }
    Map<CountKey, EdgeUse> written = new LinkedHashMap<>();
    scores.forEach((tenant, score) ->
        written.put(
            CountKey.ofHalfLives(tenant),
            new EdgeUse(score.bits(), 0, nowMillis, EdgeUse.NO_SHORTCUT)));
    return written;
  }
}

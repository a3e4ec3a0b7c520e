package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNullElse;

import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.MovableSegments;
import io.phenixdb.storage.engine.report.SegmentLoad;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * The segments of a table at the leader of one shard, which serves its reads and may move its rows.
 */
record LeaderSegments(ShardSet shards, int shard, long tableId) implements MovableSegments {
  @Override
  public double coldRatio() {
    return ask(MovableSegments::coldRatio, 1.0);
  }

  @Override
  public List<SegmentLoad> load() {
    return ask(MovableSegments::load, List.of());
  }

  @Override
  public long move(Set<Long> segmentIds, TierPlace target, String reason) {
    return ask(segments -> segments.move(segmentIds, target, reason), 0L);
  }

  private <T> T ask(Function<MovableSegments, T> call, T ifDropped) {
    AtomicReference<T> answer = new AtomicReference<>();
    shards.runOn(
        shard,
        engine -> {
          if (engine.segmentsOf(tableId) instanceof MovableSegments segments) {
            answer.set(call.apply(segments));
          }
        });
    return requireNonNullElse(answer.get(), ifDropped);
  }
}

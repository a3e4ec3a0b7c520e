package io.phenixdb.storage.database;

import io.phenixdb.storage.effects.RowMove;
import io.phenixdb.storage.engine.MovableSegments;
import io.phenixdb.storage.indexing.IndexBuildWait;
import io.phenixdb.storage.report.ColumnCompression;
import io.phenixdb.storage.report.DerivedIndexInfo;
import io.phenixdb.storage.report.SegmentHeat;
import io.phenixdb.storage.report.SegmentInfo;
import io.phenixdb.storage.report.TierUsage;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The methods of {@link io.phenixdb.storage.engine.StorageEngine} that are called for a shard on
 * any node.
 */
interface ShardEngine {
  long move(RowMove move, LongConsumer progress);

  void requireEmptyTier(String name);

  void awaitArranged(long indexId, IndexBuildWait wait);

  long rowCount(long tableId);

  List<TierUsage> tierUsage(long tableId);

  List<ColumnCompression> compression(long tableId);

  DerivedIndexInfo derivedIndex(long objectId);

  /** The timestamp of the last published commit to a table. */
  long lastChange(long tableId);

  List<SegmentInfo> segments();

  List<SegmentHeat> heat();

  /** Null if the table does not exist. */
  @Nullable MovableSegments segmentsOf(long tableId);
}

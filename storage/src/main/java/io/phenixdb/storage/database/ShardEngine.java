package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.MovableSegments;
import io.phenixdb.storage.engine.report.ColumnCompression;
import io.phenixdb.storage.engine.report.SegmentHeat;
import io.phenixdb.storage.engine.report.SegmentInfo;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.engine.spi.IndexBuildWait;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import io.phenixdb.storage.log.effects.RowMove;
import io.phenixdb.storage.runtime.protocol.MethodId;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The methods of {@link io.phenixdb.storage.engine.StorageEngine} that are called for a shard on
 * any node.
 */
interface ShardEngine {
  @MethodId(841266541)
  long move(RowMove move, LongConsumer progress);

  @MethodId(1840061032)
  void requireEmptyTier(String name);

  @MethodId(1656698608)
  void awaitArranged(long indexId, IndexBuildWait wait);

  @MethodId(-1732578904)
  long rowCount(long tableId);

  @MethodId(-595511978)
  List<TierUsage> tierUsage(long tableId);

  @MethodId(1342509085)
  List<ColumnCompression> compression(long tableId);

  @MethodId(-1153310712)
  DerivedIndexInfo derivedIndex(long objectId);

  /** The timestamp of the last published commit to a table. */
  @MethodId(593182713)
  long lastChange(long tableId);

  @MethodId(-619053137)
  List<SegmentInfo> segments();

  @MethodId(-762910465)
  List<SegmentHeat> heat();

  /** Null if the table does not exist. */
  @MethodId(-1689053462)
  @Nullable MovableSegments segmentsOf(long tableId);
}

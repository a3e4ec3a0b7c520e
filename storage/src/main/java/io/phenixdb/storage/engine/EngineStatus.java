package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.report.ColumnCompression;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.engine.report.RemoteUsage;
import io.phenixdb.storage.engine.report.SegmentHeat;
import io.phenixdb.storage.engine.report.SegmentInfo;
import io.phenixdb.storage.engine.report.TierMove;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Statistics for the system tables and metrics. Thread-safe. */
public interface EngineStatus {
  /** What a table has in a tier that is an object store; null for every other tier. */
  @Nullable RemoteUsage remoteUsage(long tableId, TierPlace place);

  /** Use of each tier by a table. */
  List<TierUsage> tierUsage(long tableId);

  /** The committed rows of a table in all tiers; 0 for an unknown table. */
  long rowCount(long tableId);

  /** Live segments of all tables, for {@code sys.segments}. */
  List<SegmentInfo> segments();

  /** How the columns of a table are encoded in its segments; rows outside segments do not count. */
  List<ColumnCompression> compression(long tableId);

  /**
   * How much each live segment is read, as far as this machine remembers; empty when nothing is
   * known. Answers never depend on it.
   */
  List<SegmentHeat> heat();

  /** The last moves of rows since opening, the oldest first. */
  List<TierMove> tierMoves();

  /** Reads of a table's blocks since opening. */
  EngineMetrics.CacheUse cacheUse(long tableId);

  /** Counters since opening, for {@code sys.metrics} and Micrometer. */
  EngineMetrics metrics();

  /**
   * Size and state of a secondary, full-text or vector index or of a graph, by its catalog id.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 42704 if it is not committed, or dropped
   */
  DerivedIndexInfo derivedIndex(long objectId);
}

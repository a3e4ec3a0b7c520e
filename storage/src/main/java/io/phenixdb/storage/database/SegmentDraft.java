package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.codec.BlockCodec;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import io.phenixdb.storage.runtime.memory.MemoryUse;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.heat.BlockHeat;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.segment.SegmentWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A segment that is being written. It keeps the read statistics of its blocks, and the first blocks
 * themselves to warm the cache. Confined to one thread; the caller closes it.
 */
final class SegmentDraft implements AutoCloseable {
  /** Encoded bytes at which a segment ends, whatever its rows. */
  private static final long MAX_BYTES = 256L << 20;

  private final SegmentStores depot;
  private final TableDefinition table;
  private final Placement placement;
  private final SegmentWriter writer;
  private final List<CopiedRows> kept = new ArrayList<>();
  private final List<@Nullable BlockHeat> heats = new ArrayList<>();
  private final MemoryPool.Account account = MemoryPool.OF_PROCESS.open(MemoryUse.SEGMENT_WRITES);
  private long keptBytes;
  private int rows;

  /**
   * Begins a segment.
   *
   * @param keptBytes how many bytes of its first rows go to the cache
   */
  SegmentDraft(SegmentStores depot, TableDefinition table, Placement placement, long keptBytes)
      throws IOException {
    ColumnSelection all = ColumnSelection.all(table);
    this.depot = depot;
    this.table = table;
    this.placement = placement;
    this.keptBytes = keptBytes;
    this.writer = depot.writer(table, all.ids(), all.types(), placement.tier());
  }

  /** Adds a block. */
  void add(CopiedRows block) throws IOException {
    writer.addBlock(block.rowIds(), block.begins(), block.columns());
    heats.add(block.heat());
    rows += block.rowIds().length;
    long bytes = Arrays.stream(block.columns()).mapToLong(BlockCodec::memoryBytes).sum();
    keptBytes -= bytes;
    if (keptBytes > 0) {
      kept.add(block);
      account.set(account.bytes() + bytes);
      MemoryPool.OF_PROCESS.evict();
    }
  }

  int rows() {
    return rows;
  }

  /** Whether it is as large as a file may be. */
  boolean isFull() {
    return writer.sizeBytes() >= MAX_BYTES;
  }

  /** Stores and opens it. */
  Segment finish() throws IOException {
    Segment segment = depot.store(writer.finish(), table, placement.place());
    segment.reads().placeAs(placement.heat());
    for (int i = 0; i < heats.size(); i++) {
      BlockHeat heat = heats.get(i);
      if (heat != null) {
        segment.reads().restore(i, heat);
      }
    }
    account.close(); // The cache counts the blocks from here on.
    for (int i = 0; i < kept.size(); i++) {
      CopiedRows block = kept.get(i);
      segment.warm(i, block.rowIds(), block.begins(), block.columns());
    }
    return segment;
  }

  @Override
  public void close() throws IOException {
    account.close();
    writer.close();
  }
}

package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the records of a commit until it is complete. A large commit spills to files, which then
 * back its rows. Confined to one thread.
 */
public final class CommitParts {
  /** Small beside the heap: the replica and the change feed of every shard may hold as much. */
  private static final long MAX_HELD_BYTES = Batch.TARGET_BYTES;

  private final @Nullable ScratchFiles files;
  private final long maxHeldBytes;
  private final List<MemorySegment> stored = new ArrayList<>();

  /** Whose rows each of them has. */
  private final List<String> storedSchemas = new ArrayList<>();

  private final List<LogRecord> held = new ArrayList<>();
  private long heldBytes;
  private @Nullable LogRecord first;
  private long epoch;

  /**
   * No records yet.
   *
   * @param files null where everything must stay in memory
   */
  public CommitParts(@Nullable ScratchFiles files) {
    this(files, MAX_HELD_BYTES);
  }

  CommitParts(@Nullable ScratchFiles files, long maxHeldBytes) {
    this.files = files;
    this.maxHeldBytes = maxHeldBytes;
  }

  /** Whether there is none. */
  public boolean isEmpty() {
    return first == null;
  }

  /**
   * Whether a record continues the commit that has begun here. Ids of transactions restart with
   * each opening, and what a crash has cut off is still in the log.
   */
  public boolean belongs(LogPosition position, LogRecord next) {
    return first != null
        && first.transactionId() == next.transactionId()
        && epoch == position.epoch();
  }

  /** Whether the commit changes the catalog. */
  public boolean changeCatalog() {
    return first != null && EffectsCodec.changesCatalog(first);
  }

  /** Adds the next record. */
  public void add(LogPosition position, LogRecord next) {
    if (heldBytes > maxHeldBytes && files != null) {
      store(files);
    }
    if (first == null) {
      first = next;
      epoch = position.epoch();
    }
    held.add(next);
    heldBytes += next.payload().length;
  }

  private void store(ScratchFiles to) {
    try {
      stored.addAll(
          to.writeParts(out -> {
            for (LogRecord part : held) {
              out.putBytes(part.payload(), 0, part.payload().length);
              out.endPart();
            }
          }));
    } catch (IOException e) {
      throw DiskFailure.of("cannot write a large commit to a temporary file", e);
    }
    held.forEach(part -> storedSchemas.add(part.schema()));
    held.clear();
    heldBytes = 0;
  }

  /**
   * The effects of the commit, whose last record has been added. It may have logged rows early.
   *
   * @param catalog the catalog just before it
   */
  public CommitEffects effects(CatalogVersion catalog, EarlyRows early) {
    return EffectsCodec.decode(stored, held, early, catalog);
  }

  int count() {
    return stored.size() + held.size();
  }

  MemorySegment payload(int number) {
    return number < stored.size()
        ? stored.get(number)
        : MemorySegment.ofArray(held.get(number - stored.size()).payload());
  }

  /** The records, made again of what is in files. */
  public Iterator<LogRecord> records() {
    LogRecord begun = Objects.requireNonNull(first);
    Stream<LogRecord> fromFiles =
        IntStream.range(0, stored.size())
            .mapToObj(i ->
                begun
                    .with(stored.get(i).toArray(ValueLayout.JAVA_BYTE), begun.sealed())
                    .of(storedSchemas.get(i)));
    return Stream.concat(fromFiles, held.stream()).iterator();
  }

  /** Whether some are in files: together they may not fit into the memory. */
  public boolean isStored() {
    return !stored.isEmpty();
  }

  /** The last record. */
  public LogRecord last() {
    return held.getLast();
  }

  /** Forgets the records. */
  public void clear() {
    stored.clear();
    storedSchemas.clear();
    held.clear();
    heldBytes = 0;
    first = null;
  }
}

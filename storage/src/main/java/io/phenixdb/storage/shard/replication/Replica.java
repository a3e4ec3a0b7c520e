package io.phenixdb.storage.shard.replication;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.CommitParts;
import io.phenixdb.storage.log.effects.EarlyRows;
import io.phenixdb.storage.log.effects.EffectsCodec;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.Participants;
import io.phenixdb.storage.log.effects.RowBoundaries;
import io.phenixdb.storage.log.effects.SharedPlace;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.CommitSequencer;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this machine's database equal to what the shared log says. Called by the thread that reads
 * that log.
 *
 * <ol>
 *   <li>Records are gathered until one says that it is the last of what belongs together.
 *   <li>Entries that were applied before a restart are skipped, according to the PLACE records of
 *       the local log.
 *   <li>A part of a commit across shards waits for its decision in the {@link ApplyQueue}.
 *   <li>The rest is written into its own log. This node's own proposals wait in the {@link
 *       CommitSequencer}, ready to be applied. Those of other nodes are decoded.
 * </ol>
 */
public final class Replica implements SharedLog.Reader {
  /** How long committers wait for a leader before their outcome is reported as unknown. */
  private static final long PATIENCE_SECONDS = 10;

  /** The index of an entry is its place; only the order within a commit matters here. */
  private static final LogPosition ANYWHERE = new LogPosition(1, 1);

  private final ReplicatedLog log;
  private final SharedLog shared;
  private final DatabaseState state;
  private final CommitSequencer sequencer;
  private final Runnable continueAfterOthers;
  private final Gifts gifts;
  private final DistributedCommits distributed;

  /** Used in the order of the {@link ApplyQueue}. */
  private final EarlyRows early;

  private final EntryReader records = new EntryReader();
  private final Executor later =
      CompletableFuture.delayedExecutor(PATIENCE_SECONDS, TimeUnit.SECONDS);

  private CommitParts parts;
  private @Nullable Intent intent;
  private volatile SharedPlace applied;
  private long streamTerm;

  /** The last entry up to which everything is applied or aborted. */
  private final AtomicReference<SharedLog.EntryId> decided =
      new AtomicReference<>(new SharedLog.EntryId(0, -1));

  private volatile long ledTerm;

  /**
   * What other machines may have of the database.
   *
   * @param directory of the database, for the {@link CommitLedger}; null in memory
   * @param backup writes one into a new folder
   * @param keys that a backup needs besides the master key
   * @param files finds one by its content
   */
  public record Gifts(
      @Nullable Path directory,
      Consumer<Path> backup,
      Supplier<byte[]> keys,
      Function<String, @Nullable InputStream> files) {}

  /**
   * The reader of a database.
   *
   * @param applied what its own log has of the shared one
   * @param early those at the end of its own log
   * @param continueAfterOthers raises object ids and commit timestamps above those that other nodes
   *     have assigned; called while no commit runs
   */
  public Replica(
      ReplicatedLog log,
      SharedLog shared,
      DatabaseState state,
      CommitSequencer sequencer,
      SharedPlace applied,
      EarlyRows early,
      Runnable continueAfterOthers,
      Gifts gifts) {
    this.log = log;
    this.shared = shared;
    this.state = state;
    this.sequencer = sequencer;
    this.applied = applied;
    this.early = early;
    this.continueAfterOthers = continueAfterOthers;
    this.gifts = gifts;
    this.parts = new CommitParts(state.scratchFiles());
    this.distributed = log.distributed();
    if (gifts.directory() != null) {
      distributed.load(gifts.directory(), shared.id());
    }
  }

  @Override
  public void accept(long term, long index, ByteBuffer stored) {
    log.begin(term);
    ByteBuffer entry = log.open(stored);
    long claimedTerm = EntryReader.term(entry);
    if (claimedTerm == SharedLog.DISCARDING_TERM) {
      shared.discardBefore(index);
      log.endFile(); // The leader's next checkpoint releases it.
    }
    if (claimedTerm != term) {
      return; // Written by a leader of before, who was told that it will not count.
    }
    if (term != streamTerm) {
      streamTerm = term;
      records.clear();
      intent = null;
      parts.clear();
    }
    int ordinal = 0;
    LogRecord next = records.next(entry);
    while (next != null) {
      if (next.type() == LogRecordType.INTENT) {
        intent = Intent.of(next);
      } else {
        parts.add(ANYWHERE, next);
      }
      if (records.wasLast()) {
        take(term, parts, new SharedPlace(shared.id(), index, ordinal++));
        parts = new CommitParts(state.scratchFiles());
        intent = null;
      }
      next = records.next(entry);
    }
    if (isBetweenCommits()) {
      var unused =
          distributed
              .queue()
              .passed()
              .thenRun(() ->
                  decided.updateAndGet(
                      known -> known.index() > index ? known : new SharedLog.EntryId(term, index)));
    }
  }

  private boolean isBetweenCommits() {
    return intent == null && parts.isEmpty() && records.isEmpty();
  }

  private void take(long term, CommitParts unit, SharedPlace place) {
    CompletableFuture<LogPosition> proposed = log.takeProposed(term);
    LogRecordType type = unit.last().type();
    if (type == LogRecordType.DECISION || type == LogRecordType.CEILING) {
      distributed.accept(unit.last());
      if (proposed != null) {
        proposed.complete(ANYWHERE);
      }
    } else if (type != LogRecordType.ABORT) {
      if (place.isAfter(applied)) {
        Intent joint = intent;
        distributed
            .queue()
            .add(
                joint,
                proposed,
                () -> {
                  apply(unit, heading(place, joint, unit), proposed);
                  applied = place;
                });
      }
      if (intent != null) {
        distributed.logged(intent);
      }
    }
  }

  /**
   * The records that precede a group in the local log. With shards, point-in-time recovery needs
   * their links.
   */
  private List<LogRecord> heading(SharedPlace place, @Nullable Intent joint, CommitParts unit) {
    LogRecord placed =
        place.toRecord(state.published().catalog().sharding().hasShards() ? applied : null);
    return joint == null
        ? List.of(placed)
        : List.of(
            placed,
            new Participants(List.copyOf(joint.participants().keySet())).toRecord(unit.last()));
  }

  private void apply(
      CommitParts unit,
      List<LogRecord> heading,
      @Nullable CompletableFuture<LogPosition> proposed) {
    if (proposed != null) {
      // The sequencer applies it, on this thread or on another that is about to.
      LogPosition written;
      try {
        written = write(heading, unit);
      } catch (RuntimeException | Error e) {
        log.endTerm(log.leadingTerm()); // It must serve no snapshot without this commit.
        proposed.completeExceptionally(ReplicatedLog.unknown());
        throw e;
      }
      boolean unused = proposed.complete(written);
    } else if (unit.last().type() == LogRecordType.COMMIT) {
      follow(unit, heading);
    } else {
      sequencer.follow(() -> write(heading, unit), effect(unit.last()));
    }
  }

  /** Writes a group into the local log, and keeps early rows until their commit or a checkpoint. */
  private LogPosition write(List<LogRecord> heading, CommitParts unit) {
    LogPosition position = log.write(heading, unit);
    LogRecord last = unit.last();
    if (last.type() == LogRecordType.ALIGN) {
      early.releaseBefore(position);
    } else if (!early.accept(position, last) && last.type() == LogRecordType.COMMIT) {
      early.release(position, last);
    }
    return position;
  }

  /** Decodes first: what this release cannot read must not get into its own log. */
  private void follow(CommitParts unit, List<LogRecord> heading) {
    CommitEffects effects =
        sequencer.quiesced(() -> unit.effects(state.published().catalog(), early));
    Runnable afterwards = sequencer.prepareKeys(effects.catalogChanges());
    sequencer.follow(
        () -> {
          effects.tables().forEach(this::requireUnfrozenRowIds);
          return write(heading, unit);
        },
        position -> commit(effects));
    if (afterwards != null) {
      log.sync();
      afterwards.run();
    }
  }

  /**
   * Applying or replaying a commit skips the rows that a checkpoint covers. If a new commit has
   * such rows, this replica's checkpoint differs from the leader's, and XX001 has it replaced by a
   * copy.
   */
  private void requireUnfrozenRowIds(TableEffects table) {
    if (state.table(table.tableId()) instanceof TableStore store) {
      for (InsertedRows rows : table.inserted()) {
        if (rows.count() > 0 && rows.rowId(0) < store.frozenBelow()) {
          throw new DatabaseException(
              SqlState.DATA_CORRUPTED,
              "this replica has diverged from the leader: a commit inserts row %s into table %s, whose checkpoint covers the rows below %s"
                  .formatted(rows.rowId(0), table.tableId(), store.frozenBelow()));
        }
      }
    }
  }

  private Consumer<LogPosition> effect(LogRecord content) {
    LogRecordType type = content.type();
    if (EarlyRows.areIn(content)) {
      return _ -> {};
    }
    return switch (type) {
      case SEQUENCE -> position -> state.restoreSequence(EffectsCodec.decodeSequence(content));
      case ALIGN -> position -> sequencer.aligned(position, RowBoundaries.of(content));
      case COMMIT, PART, ABORT, PREPARE, PLACE, INTENT, DECISION, CEILING ->
          throw new DatabaseException(
              SqlState.DATA_CORRUPTED,
              "the shared log is damaged: a record of type " + type + " ends a commit");
    };
  }

  private void commit(CommitEffects effects) {
    state.apply(effects);
    if (!effects.catalogChanges().isEmpty()) {
      continueAfterOthers.run();
    }
  }

  /** Committers of an earlier term, who wait for their entries, need not wait for the next one. */
  @Override
  public void begin(long term) {
    log.begin(term);
  }

  @Override
  public void lead(long term) {
    log.begin(term);
    log.elect(term);
    distributed.queue().add(null, null, () -> acceptCommits(term));
    if (distributed.ledger().ceiling() > 0) {
      // A shard's followers learn the commit index from the next entry or heartbeat. The former
      // leader needs it to retry the commits that it had proposed.
      var unused = distributed.barrier();
    }
  }

  private void acceptCommits(long term) {
    sequencer.quiesced(() -> {
      continueAfterOthers.run();
      state.renewSequences();
      return 0;
    });
    ledTerm = term;
    log.lead(term);
  }

  @Override
  public void follow() {
    long ended = ledTerm;
    log.follow();
    later.execute(() -> {
      if (ledTerm == ended) {
        sequencer.giveUpWaiting();
      }
    });
  }

  @Override
  public boolean keep() {
    return isBetweenCommits() && distributed.queue().isEmpty() && sync();
  }

  /** Under load some commit is always undecided, and the log must still be compacted. */
  @Override
  public SharedLog.@Nullable EntryId keepDecided(long afterIndex) {
    SharedLog.EntryId last = requireNonNull(decided.get());
    return !distributed.queue().isEmpty() && last.index() > afterIndex && sync() ? last : null;
  }

  private boolean sync() {
    log.sync();
    try {
      if (gifts.directory() != null) {
        distributed.save(gifts.directory(), shared.id());
      }
      return true;
    } catch (DatabaseException diskFailure) {
      return false; // The entries stay. The next write of a log reports the disk.
    }
  }

  @Override
  public byte[] copyTo(Path folder) {
    distributed.awaitDecided();
    gifts.backup().accept(folder);
    distributed.save(folder, shared.id());
    return gifts.keys().get();
  }

  @Override
  public @Nullable InputStream file(String content) {
    return gifts.files().apply(content);
  }

  @Override
  public ByteBuffer emptyEntry(long claimedTerm, int paddingBytes) {
    return log.emptyEntry(claimedTerm, paddingBytes);
  }

  @Override
  public long appliedIndex() {
    return applied.logId() == shared.id() ? applied.index() : -1;
  }
}

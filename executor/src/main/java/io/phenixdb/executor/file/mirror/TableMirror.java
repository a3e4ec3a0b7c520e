package io.phenixdb.executor.file.mirror;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierMirror;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.tier.RemoteStore;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The mirror of one table in one tier: finds out what has changed, writes it to new files, and has
 * them stored. Confined to one thread.
 */
final class TableMirror {
  private final StorageEngine engine;
  private final Clock clock;
  private final StateFolder folder;
  private final RemoteStore store;
  private final Runnable stillWanted;

  /**
   * The mirror whose state is in a folder.
   *
   * @param store of the tier's location, which stays open
   * @param stillWanted throws when the work is to end
   */
  TableMirror(
      StorageEngine engine,
      Clock clock,
      StateFolder folder,
      RemoteStore store,
      Runnable stillWanted) {
    this.engine = engine;
    this.clock = clock;
    this.folder = folder;
    this.store = store;
    this.stillWanted = stillWanted;
  }

  private MirrorStore open(MirrorState state) {
    return new MirrorStore(folder, store, clock, state);
  }

  /**
   * Makes the mirror show the rows that are committed and in the tier now.
   *
   * @param path of the mirror below the tier's location
   * @return its state; null for a table that never had a row in the tier
   */
  @Nullable MirrorState refresh(TableDefinition table, TierDefinition tier, String path) {
    MirrorState state = folder.read();
    if (state != null && !state.place().folder().equals(path)) { // The table was renamed.
      open(state).remove();
      state = null;
    }
    if (state != null && open(state).isGone()) {
      folder.clean(null);
      state = null;
    }
    if (state != null) {
      MirrorStore left = open(state);
      left.finish();
      state = left.state();
    }
    folder.clean(state);
    state = takeUp(table, tier, path, state);
    if (state == null) {
      return null;
    }
    MirrorStore changed = open(state);
    changed.finish();
    long now = clock.millis();
    long past = now - MirrorState.GRACE.toMillis();
    changed.deleteReplaced(tier.mirror() == TierMirror.PARQUET ? now : past, past);
    folder.clean(changed.state());
    return changed.state();
  }

  /** Plans a version with what has changed; the state as it was when nothing has. */
  private @Nullable MirrorState takeUp(
      TableDefinition table, TierDefinition tier, String path, @Nullable MirrorState known) {
    List<MirrorColumn> columns = MirrorColumn.of(table);
    MirrorVersion next;
    MirrorStore mirror;
    try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, true)) {
      long now = clock.millis();
      Roaring64Bitmap live = TierRows.ids(transaction, table, tier.place());
      if (live.isEmpty() && (known == null || known.current().number() == 0)) {
        return null;
      }
      mirror = open(known == null ? begin(table, tier, path) : known);
      if (mirror.state().current().number() == 0) {
        mirror.claim(MirrorVersion.first(now, columns));
      }
      MirrorVersion current = mirror.state().current();
      FilePlan plan = FilePlan.of(held(current, columns), live);
      if (!current.files().isEmpty()
          && plan.kept().size() == current.files().size()
          && plan.rows().isEmpty()) {
        return mirror.state();
      }
      long snapshot = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
      List<MirrorFile> files = new ArrayList<>(plan.kept());
      if (files.isEmpty() || !plan.rows().isEmpty()) {
        DataFileWriter writer =
            new DataFileWriter(transaction.read(table), columns, folder, stillWanted);
        files.addAll(writer.write(plan.rows(), snapshot, current.sequence() + 1));
      }
      next = current.followedBy(snapshot, now, columns, files);
    }
    // A crash must not take back commits whose rows others can read.
    engine.sync();
    mirror.plan(next);
    return mirror.state();
  }

  private static MirrorState begin(TableDefinition table, TierDefinition tier, String path) {
    return MirrorState.begin(
        new MirrorPlace(table.id(), tier.location(), path, UUID.randomUUID().toString()));
  }

  /** The files that can stay as far as their columns are concerned. */
  private List<FilePlan.Held> held(MirrorVersion current, List<MirrorColumn> columns) {
    return current.fits(columns)
        ? current.files().stream().map(file -> new FilePlan.Held(file, folder.rows(file))).toList()
        : List.of();
  }

  /** Deletes the mirror. */
  void remove() {
    MirrorState state = folder.read();
    if (state != null) {
      open(state).remove();
    } else {
      folder.clean(null);
    }
  }
}

package io.phenixdb.executor.file.mirror;

import io.phenixdb.executor.file.iceberg.IcebergSnapshot;
import io.phenixdb.executor.file.mirror.MirrorState.Replaced;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.StoredChecksum;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the versions of one mirror. A crash or failure between any two steps leaves the old or
 * the new version complete, and repeating the call resumes from there:
 *
 * <ol>
 *   <li>The first metadata file, {@code v1.metadata.json}, with a conditional put. It is never
 *       deleted, and its UUID identifies the owner of the location.
 *   <li>The data files, each read back and compared, then manifest and list. Their names are new,
 *       so no reader uses them yet.
 *   <li>The metadata with the next number, on the same condition. From here on readers of the table
 *       see the version.
 *   <li>{@code version-hint.text} with that number, then STATE.json. A number that is larger than
 *       what this database has planned was written by another copy of it.
 *   <li>Files that no version needs are deleted, except for metadata.
 * </ol>
 *
 * <p>Confined to one thread.
 */
final class MirrorStore {
  private static final String HINT = "metadata/version-hint.text";
  private static final int VERIFY_BYTES = 8 << 20;

  private final StateFolder folder;
  private final RemoteStore store;
  private final Clock clock;
  private MirrorState state;

  /**
   * A mirror as it was left.
   *
   * @param store of the tier's location, which stays open
   */
  MirrorStore(StateFolder folder, RemoteStore store, Clock clock, MirrorState state) {
    this.folder = folder;
    this.store = store;
    this.clock = clock;
    this.state = state;
  }

  MirrorState state() {
    return state;
  }

  private void save(MirrorState changed) {
    folder.write(changed);
    state = changed;
  }

  private String name(String object) {
    return state.place().folder() + "/" + object;
  }

  private @Nullable String read(String object) {
    String name = name(object);
    if (!store.exists(name)) {
      return null;
    }
    int size = Math.toIntExact(store.sizeBytes(name));
    return StandardCharsets.UTF_8.decode(store.getRange(name, 0, size)).toString();
  }

  private void put(String object, byte[] content) {
    store.put(name(object), new StoredImage.InMemory(content));
  }

  private boolean putNew(String object, String content) {
    return store.putNew(name(object), content.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Makes the first metadata.
   *
   * @throws DatabaseException 55006 when others have made them
   */
  void claim(MirrorVersion first) {
    save(state); // Else nobody would know after a crash whose they are.
    String metadata = first.described(state.place()).metadata("");
    if (!putNew(first.metadataPath(), metadata) && !isOurs()) {
      throw taken();
    }
    save(state.claimed(first));
  }

  /** Whether the first metadata are ours. */
  private boolean isOurs() {
    String first = read(MirrorVersion.metadataPath(1));
    return first != null && first.contains(state.place().mirrorId());
  }

  /** Whether the mirror was deleted externally, so that it can be recreated. */
  boolean isGone() {
    return state.current().number() > 0 && !store.exists(name(MirrorVersion.metadataPath(1)));
  }

  private DatabaseException taken() {
    return new DatabaseException(
        SqlState.OBJECT_IN_USE,
        state.place().address()
            + " belongs to another database, or to another copy of this one; mirror to another"
            + " location, or delete that folder when it is no longer needed");
  }

  /** Whether others have gone on with the mirror. */
  private boolean isOvertaken() {
    String hint = read(HINT);
    MirrorVersion next = state.next();
    long newest = (next == null ? state.current() : next).number();
    return !isOurs() || (hint != null && Long.parseLong(hint.strip()) > newest);
  }

  /** Notes what is to be shown next; its data files wait in the folder. */
  void plan(MirrorVersion next) {
    save(state.planning(next));
  }

  /**
   * Stores what was planned, if anything was.
   *
   * @throws DatabaseException 58030 while the store is unavailable, 55006 when another database has
   *     taken over the location
   */
  void finish() {
    MirrorVersion next = state.next();
    if (next == null) {
      return;
    }
    if (isOvertaken()) {
      throw taken();
    }
    next.files().forEach(this::store);
    IcebergSnapshot snapshot = next.described(state.place());
    byte[] manifest = snapshot.manifest();
    put(next.manifestPath(), manifest);
    String address = state.place().address() + "/";
    put(next.listPath(), snapshot.manifestList(address + next.manifestPath(), manifest.length));
    if (!putNew(next.metadataPath(), snapshot.metadata(address + next.listPath()))
        && !String.valueOf(read(next.metadataPath())).contains("" + next.snapshotId())) {
      giveUp(next);
      throw taken();
    }
    put(HINT, Long.toString(next.number()).getBytes(StandardCharsets.UTF_8));
    save(state.showing(next, clock.millis()));
  }

  private void store(MirrorFile file) {
    Path waiting = folder.waiting(file.name());
    if (!folder.disk().exists(waiting)) {
      return; // It is there already.
    }
    String name = name(file.path());
    store.put(name, new StoredImage.InFile(folder.disk(), waiting, file.sizeBytes()));
    if (store.sizeBytes(name) != file.sizeBytes()
        || StoredChecksum.of(store, name, file.sizeBytes(), VERIFY_BYTES) != file.crc32c()) {
      throw new DatabaseException(
          SqlState.IO_ERROR, store.location(name) + " has another checksum than what was stored");
    }
    try {
      folder.disk().delete(waiting);
    } catch (IOException e) {
      throw DiskFailure.of("cannot delete " + waiting, e);
    }
  }

  /** Deletes the objects of a version that will never be published. */
  private void giveUp(MirrorVersion next) {
    Set<String> needed = new HashSet<>(state.current().objects());
    needed.add(next.metadataPath()); // This one is of others.
    next.objects().stream()
        .filter(object -> !needed.contains(object))
        .forEach(object -> store.delete(name(object)));
    save(state.planning(null));
  }

  /**
   * Deletes objects that were replaced.
   *
   * @param dataBefore data files that were replaced at this time or earlier, in milliseconds since
   *     1970
   * @param othersBefore the same for what tells of them
   */
  void deleteReplaced(long dataBefore, long othersBefore) {
    List<Replaced> kept = new ArrayList<>();
    for (Replaced object : state.replaced()) {
      boolean isData = object.name().startsWith("data/");
      if (object.atMillis() <= (isData ? dataBefore : othersBefore)) {
        store.delete(name(object.name()));
      } else {
        kept.add(object);
      }
    }
    if (kept.size() < state.replaced().size()) {
      save(state.leaving(kept));
    }
  }

  /** Deletes the whole mirror, unless another database has taken it over. */
  void remove() {
    if (state.current().number() > 0 && !isOvertaken()) {
      Set<String> objects = new HashSet<>(state.current().objects());
      state.replaced().forEach(object -> objects.add(object.name()));
      MirrorVersion next = state.next();
      if (next != null) {
        objects.addAll(next.objects());
      }
      for (long number = 2; number < state.current().number(); number++) {
        objects.add(MirrorVersion.metadataPath(number));
      }
      String first = MirrorVersion.metadataPath(1);
      objects.remove(first);
      store.delete(name(HINT));
      objects.forEach(object -> store.delete(name(object)));
      store.delete(name(first));
    }
    folder.clean(null);
  }
}

package io.phenixdb.storage.tier.remote;

import io.phenixdb.storage.engine.read.RemoteUse;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.tier.FolderObjectStore;
import io.phenixdb.storage.tier.ObjectStore;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.StoredChecksum;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The objects that this database has created in one remote location. The name of a local file holds
 * the state of each, so no listing is needed, and a crash between any two steps loses and
 * duplicates nothing:
 *
 * <pre>
 *   NAME        written, and waits to be stored
 *   NAME.kept   stored and compared; the file has the parts that stay here
 *   NAME.gone   nobody needs it any more; waits to be deleted
 * </pre>
 *
 * <p>Reads and {@link #put} and {@link #delete} never wait for the store on behalf of others and
 * come from any thread, as does {@link #store} for different objects; {@link #deleteGone} comes
 * from one at a time.
 */
final class RemotePlace implements ObjectStore {
  private static final Logger LOGGER = LoggerFactory.getLogger(RemotePlace.class);

  static final String KEPT = ".kept";
  private static final String GONE = ".gone";
  private static final String UNFINISHED = ".tmp";
  private static final int VERIFY_BYTES = 8 << 20;
  private static final long RETRY_NANOS = 30_000_000_000L;
  private static final int MAX_FAILURES = 6;

  private final Disk disk;
  private final Path folder;
  private final FolderObjectStore local;
  private final Supplier<RemoteStore> remote;
  private final RemoteReader reader;
  private final Claims claims;
  private final Map<String, KeptParts> kept = new ConcurrentHashMap<>();

  /** Objects to delete. */
  private final Set<String> gone = ConcurrentHashMap.newKeySet();

  /** Files that the last process had no time to take away. */
  private final List<String> left = new ArrayList<>();

  /** Whether there is anything that another copy of the database could delete. */
  private volatile boolean used;

  private volatile int failures;
  private volatile long lastFailureNanos;

  /** Whether an obsolete object was left to another copy of the database since the opening. */
  private volatile boolean leftShared;

  private boolean claimed;
  private boolean toldOfKeeping;

  /**
   * A place.
   *
   * @param folder of its local files
   */
  RemotePlace(
      Disk disk, Path folder, Supplier<RemoteStore> remote, RemoteReader reader, Claims claims) {
    this.disk = disk;
    this.folder = folder;
    this.local = new FolderObjectStore(disk, folder);
    this.remote = remote;
    this.reader = reader;
    this.claims = claims;
    Set<String> files = new HashSet<>(local.list());
    files.remove(PlaceFile.NAME);
    used = !files.isEmpty();
    for (String file : files) {
      if (file.endsWith(GONE)) {
        gone.add(without(file, GONE));
      } else if (file.endsWith(UNFINISHED) || files.contains(file + KEPT)) {
        left.add(file);
      }
    }
  }

  /** What the names of new objects begin with. */
  String root() {
    return claims.root();
  }

  private Path file(String name) {
    return folder.resolve(name);
  }

  /**
   * What the caches call an object: segments have names that no other one has. The id of the table
   * goes before them, which tells which key parts of it are encrypted with.
   */
  private static String cacheName(String name) {
    int slash = name.lastIndexOf('/');
    String table = slash < 0 ? "" : name.substring(name.lastIndexOf('-', slash) + 1, slash) + "-";
    return table + name.substring(slash + 1);
  }

  private @Nullable KeptParts kept(String name) {
    KeptParts known = kept.get(name);
    if (known == null) {
      known = KeptParts.open(disk, file(name + KEPT));
      if (known != null) {
        kept.put(name, known);
      }
    }
    return known;
  }

  // ---- For everybody ----

  @Override
  public void put(String name, StoredImage image) {
    local.put(name, image);
    used = true;
  }

  /** Whether an object waits to be stored. */
  boolean isWaiting(String name) {
    return kept(name) == null && disk.exists(file(name));
  }

  @Override
  public ByteBuffer getRange(String name, long offsetBytes, int lengthBytes) {
    Span span = new Span(offsetBytes, lengthBytes);
    if (isWaiting(name)) {
      try {
        return local.getRange(name, offsetBytes, lengthBytes);
      } catch (DatabaseException e) {
        if (kept(name) == null) {
          throw e;
        } // Else it has been stored just now.
      }
    }
    KeptParts parts = kept(name);
    try {
      ByteBuffer here = parts == null ? null : parts.find(span);
      if (here != null) {
        return here;
      }
    } catch (IOException e) {
      kept.remove(name); // The store has it too.
    }
    try {
      ByteBuffer bytes = reader.read(() -> expecting(name, parts), name, cacheName(name), span);
      failures = 0;
      return bytes;
    } catch (DatabaseException e) {
      if (e.state() == SqlState.IO_ERROR) {
        failures = Math.min(MAX_FAILURES, failures + 1);
        lastFailureNanos = System.nanoTime();
      }
      throw e;
    }
  }

  /** The store, which is told what is known of an object. */
  private RemoteStore expecting(String name, @Nullable KeptParts parts) {
    RemoteStore store = remote.get();
    if (parts != null) {
      store.expect(name, parts.sizeBytes());
    }
    return store;
  }

  /**
   * Whether the store did not answer lately: for half a minute after the first failure, twice as
   * long after each that follows. For work that can wait.
   */
  boolean isAway() {
    int now = failures;
    return now > 0 && System.nanoTime() - lastFailureNanos < RETRY_NANOS << (now - 1);
  }

  @Override
  public void fetchAhead(String name, List<Span> spans) {
    if (isWaiting(name)) {
      return;
    }
    KeptParts parts = kept(name);
    reader.fetchAhead(
        () -> expecting(name, parts),
        name,
        cacheName(name),
        parts == null ? spans : spans.stream().filter(span -> !parts.holds(span)).toList());
  }

  @Override
  public boolean dropCopies(String name) {
    boolean hadParts = kept(name) != null && !disk.exists(file(name));
    if (hadParts) {
      kept.remove(name);
      remove(name + KEPT);
    }
    return reader.forget(cacheName(name)) || hadParts;
  }

  private void remove(String name) {
    try {
      disk.delete(file(name));
    } catch (IOException e) {
      throw DiskFailure.of("cannot delete " + file(name), e);
    }
  }

  @Override
  public RemoteUse use() {
    return reader.use();
  }

  @Override
  public long sizeBytes(String name) {
    KeptParts parts = kept(name);
    if (parts != null) {
      return parts.sizeBytes();
    }
    return disk.exists(file(name)) ? local.sizeBytes(name) : remote.get().sizeBytes(name);
  }

  @Override
  public void delete(String name) {
    synchronized (this) { // Else the thread that stores it would still note that it has.
      try {
        disk.createFolders(Objects.requireNonNull(file(name).getParent()));
        DurableFiles.replace(disk, file(name + GONE), new byte[0]);
      } catch (IOException e) {
        throw DiskFailure.of("cannot write " + file(name + GONE), e);
      }
      remove(name);
      remove(name + KEPT);
      gone.add(name);
    }
    kept.remove(name);
    reader.forget(cacheName(name));
  }

  @Override
  public List<String> list() {
    return local.list().stream()
        .filter(name -> !name.equals(PlaceFile.NAME))
        .filter(name -> !name.endsWith(GONE) && !name.endsWith(UNFINISHED))
        .map(name -> without(name, KEPT))
        .distinct()
        .toList();
  }

  private static String without(String name, String ending) {
    return name.endsWith(ending) ? name.substring(0, name.length() - ending.length()) : name;
  }

  @Override
  public String location(String name) {
    return isWaiting(name) ? local.location(name) : claims.file().location() + "/" + name;
  }

  // ---- For the thread that talks to the store ----

  /**
   * Claims a new place, which shows whether anything can be stored there.
   *
   * @throws DatabaseException 0A000 for a store without conditional writes
   */
  void open() {
    if (!remote.get().hasConditionalWrites()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          lacksConditionalWrites() + "; it can hold backups, but no tier");
    }
    claimed = claims.renew();
  }

  private String lacksConditionalWrites() {
    return "the store of "
        + claims.file().location()
        + " heeds neither If-None-Match nor x-goog-if-generation-match, so copies of this database"
        + " could delete each other's rows";
  }

  /** Tells other copies of this database that this one is open; the first time alone. */
  void claim() {
    if (!claimed && used) {
      var unused = claims.renew();
      claimed = true;
    }
  }

  /**
   * Stores an object that waits, reads it back and compares.
   *
   * @param crc32c of the whole object
   * @param spans what stays on the local disk, ascending
   */
  void store(String name, long crc32c, List<Span> spans) {
    long sizeBytes = local.sizeBytes(name);
    RemoteStore target = remote.get();
    target.put(name, new StoredImage.InFile(disk, file(name), sizeBytes));
    if (target.sizeBytes(name) != sizeBytes || storedChecksum(name, sizeBytes) != crc32c) {
      throw new DatabaseException(
          SqlState.IO_ERROR,
          target.location(name)
              + " has another checksum than what was stored; it stays here and is stored again");
    }
    synchronized (this) {
      if (disk.exists(file(name)) && !disk.exists(file(name + GONE))) {
        try {
          kept.put(name, KeptParts.write(disk, file(name + KEPT), local, name, sizeBytes, spans));
        } catch (IOException e) {
          throw DiskFailure.of("cannot write " + file(name + KEPT), e);
        }
        remove(name);
      }
    }
  }

  /** The CRC32C of an object as the store has it. */
  long storedChecksum(String name, long sizeBytes) {
    return StoredChecksum.of(remote.get(), name, sizeBytes, VERIFY_BYTES);
  }

  /** Whether the store is known to hold obsolete objects. */
  boolean keepsDeleted() {
    return leftShared || !gone.isEmpty();
  }

  /** Deletes obsolete objects, unless another copy of this database may need them. */
  void deleteGone() {
    left.forEach(this::remove);
    left.clear();
    List<String> doomed = List.copyOf(gone); // Before the claim, which counts for these alone.
    if (doomed.isEmpty()) {
      return;
    }
    if (!remote.get().hasConditionalWrites()) {
      if (!toldOfKeeping) {
        LOGGER.warn("{}; nothing is deleted there", lacksConditionalWrites());
        toldOfKeeping = true;
      }
      return;
    }
    String root = root();
    boolean isAlone = claims.renew();
    for (String name : doomed) {
      if (isAlone && name.startsWith(root + "/")) {
        remote.get().delete(name);
      } else {
        leftShared = true;
      }
      remove(name + GONE);
      gone.remove(name);
    }
  }
}

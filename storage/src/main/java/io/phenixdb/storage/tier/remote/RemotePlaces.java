package io.phenixdb.storage.tier.remote;

import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.RemoteOptions;
import io.phenixdb.storage.engine.read.RemoteUse;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.tier.FolderObjectStore;
import io.phenixdb.storage.tier.ObjectStore;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.RemoteStores;
import io.phenixdb.storage.tier.StoredChecksum;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The objects of the COLD tier, in a local folder or in remote locations. A file in a location's
 * local folder holds its address. Without that file, as in a restored database, all objects are
 * local. Thread-safe; the caller closes it.
 */
public final class RemotePlaces implements ObjectStore, AutoCloseable {
  private final Disk disk;
  private final Path folder;
  private final FolderObjectStore files;
  private final Supplier<RemoteOptions> options;
  private final UnaryOperator<RemoteStore> encryption;
  private final RemoteReader reader;

  /** By what the names of their objects begin with. */
  private final Map<String, RemotePlace> places = new ConcurrentHashMap<>();

  /** By location. */
  private final Map<String, Connection> connections = new ConcurrentHashMap<>();

  private record Connection(RemoteStore store, RemoteOptions options) {}

  /**
   * The store of a folder.
   *
   * @param cache where parts of objects are kept
   * @param options as of now
   * @param encryption puts what encrypts objects in front of a store, if anything
   */
  public RemotePlaces(
      Disk disk,
      Path folder,
      Path cache,
      Supplier<RemoteOptions> options,
      UnaryOperator<RemoteStore> encryption) {
    this.encryption = encryption;
    this.disk = disk;
    this.folder = folder;
    this.files = new FolderObjectStore(disk, folder);
    this.options = options;
    this.reader = new RemoteReader(new DiskCache(disk, cache, () -> options.get().cacheBytes()));
    Path all = folder.resolve(TierPlace.FOLDER);
    try {
      for (Path place : disk.isFolder(all) ? disk.entries(all) : List.<Path>of()) {
        if (disk.exists(place.resolve(PlaceFile.NAME))) {
          String prefix = TierPlace.FOLDER + place.getFileName() + "/";
          places.put(prefix, open(place, Claims.read(disk, place)));
        }
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot read " + all, e);
    }
  }

  private RemotePlace open(Path place, PlaceFile file) {
    Supplier<RemoteStore> store = () -> connect(file.location());
    return new RemotePlace(
        disk, place, store, reader, new Claims(disk, place, file, store, RemotePlaces::word));
  }

  private static String word() {
    return UUID.randomUUID().toString().replace("-", "");
  }

  /** The store of a location, with the current options. */
  private RemoteStore connect(String location) {
    RemoteOptions now = options.get();
    return connections
        .compute(
            location,
            (key, open) -> {
              if (open != null && open.options().sameConnection(now)) {
                return open;
              }
              // One that was opened before may still be in use, and holds nothing once it is not.
              return new Connection(encryption.apply(RemoteStores.open(location, now)), now);
            })
        .store();
  }

  /**
   * Makes a place; objects whose names begin with its prefix go there.
   *
   * @throws DatabaseException 0A000 when nothing here knows such stores, 22023 when the location
   *     means nothing, 58030 when nothing can be stored there
   */
  public void create(TierPlace tier, String location) {
    Path place = folder.resolve(tier.prefix());
    String plain = location.replaceAll("/+$", "");
    RemotePlace made = open(place, PlaceFile.unclaimed(plain, Claims.root(word())));
    try {
      disk.createFolders(place);
      try {
        made.open();
      } catch (DatabaseException e) {
        disk.delete(place.resolve(PlaceFile.NAME));
        disk.delete(place);
        throw e;
      }
      disk.syncFolder(Objects.requireNonNull(place.getParent()));
    } catch (IOException e) {
      throw DiskFailure.of("cannot make " + place, e);
    }
    places.put(tier.prefix(), made);
  }

  /** Whether a tier has its folder here. */
  public boolean has(TierPlace tier) {
    return disk.exists(folder.resolve(tier.prefix()));
  }

  /** Whether a tier is in a remote store. */
  public boolean isRemote(TierPlace tier) {
    return places.containsKey(tier.prefix());
  }

  /** What the names of new objects of a tier begin with. */
  public String prefix(TierPlace tier) {
    RemotePlace place = places.get(tier.prefix());
    return place == null ? tier.prefix() : tier.prefix() + place.root() + "/";
  }

  /** The store of an object, and its name there. */
  private record Target(ObjectStore store, String name, @Nullable RemotePlace place) {}

  private Target target(String name) {
    if (!places.isEmpty() && name.startsWith(TierPlace.FOLDER)) {
      int end = name.indexOf('/', TierPlace.FOLDER.length()) + 1;
      RemotePlace place = places.get(name.substring(0, end));
      if (place != null) {
        return new Target(place, name.substring(end), place);
      }
    }
    return new Target(files, name, null);
  }

  /** Where an object of that name, or what is kept of it, is on the local disk. */
  public static List<String> localNames(String name) {
    return List.of(name, name + RemotePlace.KEPT);
  }

  /** Whether an object is in the network, or will be. */
  public boolean isRemote(String name) {
    return target(name).place() != null;
  }

  /** Whether an object is in a store that did not answer lately. */
  public boolean isAway(String name) {
    RemotePlace place = target(name).place();
    return place != null && place.isAway() && !isWaiting(name);
  }

  /** Whether an object waits to be stored in the network. */
  public boolean isWaiting(String name) {
    Target target = target(name);
    return target.place() != null && target.place().isWaiting(target.name());
  }

  /**
   * The CRC32C of an object, of that in the network where it is there: copies do not count.
   *
   * @throws DatabaseException as {@link #getRange}
   */
  public long storedChecksum(String name, long sizeBytes) {
    Target target = target(name);
    return target.place() == null || target.place().isWaiting(target.name())
        ? StoredChecksum.of(target.store(), target.name(), sizeBytes)
        : target.place().storedChecksum(target.name(), sizeBytes);
  }

  /** Whether there is no place in the network. */
  public boolean isEmpty() {
    return places.isEmpty();
  }

  /** Tells other copies of this database that this one is open. Not at the same time as others. */
  public void claim() {
    places.values().forEach(RemotePlace::claim);
  }

  /**
   * Stores an object that waits in the network; several at a time, but each once.
   *
   * @param crc32c of the whole object
   * @param spans what stays on the local disk, ascending
   */
  public void store(String name, long crc32c, List<Span> spans) {
    Target target = target(name);
    if (target.place() != null) {
      target.place().store(target.name(), crc32c, spans);
    }
  }

  /** Whether a store is known to hold objects that this database has deleted. */
  public boolean keepsDeleted() {
    return places.values().stream().anyMatch(RemotePlace::keepsDeleted);
  }

  /** Deletes obsolete objects. Calls must not overlap. */
  public void deleteGone() {
    places.values().forEach(RemotePlace::deleteGone);
  }

  /** The folder of the objects that are local files; for user-defined tiers on other disks. */
  public void link(TierPlace tier, Path target) {
    files.place(tier.prefix(), target);
  }

  @Override
  public void put(String name, StoredImage image) {
    Target target = target(name);
    target.store().put(target.name(), image);
  }

  @Override
  public ByteBuffer getRange(String name, long offsetBytes, int lengthBytes) {
    Target target = target(name);
    return target.store().getRange(target.name(), offsetBytes, lengthBytes);
  }

  @Override
  public long sizeBytes(String name) {
    Target target = target(name);
    return target.store().sizeBytes(target.name());
  }

  @Override
  public void delete(String name) {
    Target target = target(name);
    target.store().delete(target.name());
  }

  @Override
  public List<String> list() {
    List<String> names = new ArrayList<>();
    files.list().stream().filter(name -> !isRemote(name)).forEach(names::add);
    places.forEach((prefix, place) -> place.list().forEach(name -> names.add(prefix + name)));
    return names;
  }

  @Override
  public String location(String name) {
    Target target = target(name);
    return target.store().location(target.name());
  }

  @Override
  public void fetchAhead(String name, List<Span> spans) {
    Target target = target(name);
    target.store().fetchAhead(target.name(), spans);
  }

  @Override
  public boolean dropCopies(String name) {
    Target target = target(name);
    return target.store().dropCopies(target.name());
  }

  @Override
  public RemoteUse use() {
    return reader.use();
  }

  @Override
  public void close() {
    reader.close();
    connections.values().forEach(open -> open.store().close());
  }
}

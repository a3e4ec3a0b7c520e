package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.Manifest.SegmentFiles;
import io.phenixdb.storage.runtime.file.NewFile;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import io.phenixdb.storage.table.heat.CountMemory;
import io.phenixdb.storage.table.segment.BlockCache;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.segment.SegmentFooters;
import io.phenixdb.storage.table.segment.SegmentWriter;
import io.phenixdb.storage.table.segment.SeriesColumn;
import io.phenixdb.storage.tier.FolderObjectStore;
import io.phenixdb.storage.tier.MemoryObjectStore;
import io.phenixdb.storage.tier.ObjectStore;
import io.phenixdb.storage.tier.RemoteStores;
import io.phenixdb.storage.tier.StoredChecksum;
import io.phenixdb.storage.tier.StoredImage;
import io.phenixdb.storage.tier.remote.RemotePlaces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The places of an engine's segments: a local store for HOT and WARM, one for COLD, and the cache
 * of decoded blocks. Thread-safe.
 */
final class SegmentStores {
  private static final int KEPT_SHARE = 8;
  private static final int COUNT_SHARE = 64;
  private static final long MAX_COUNT_BYTES = 256L << 20;

  private final ObjectStore local;
  private final ObjectStore cold;
  private final @Nullable RemotePlaces places;
  private final @Nullable NewFile directory;
  private final EngineMemory memory;
  private final BlockCache cache;

  private final CountMemory counts =
      new CountMemory(Math.min(MAX_COUNT_BYTES, HeapLimit.bytes() / COUNT_SHARE));
  private final AtomicLong nextSegmentId = new AtomicLong(1);
  private final AtomicLong nextTemporary = new AtomicLong(1);
  private volatile @Nullable SegmentRepair repair;

  private SegmentStores(
      ObjectStore local,
      ObjectStore cold,
      @Nullable NewFile directory,
      HotBudget hot,
      LongSupplier setBytes) {

    this.local = local;
    this.cold = cold;
    this.places = cold instanceof RemotePlaces remote ? remote : null;
    this.directory = directory;
    this.memory = new EngineMemory(MemoryPool.OF_PROCESS, hot, setBytes);
    this.cache = memory.cache();
  }

  /**
   * Stores on the heap.
   *
   * @param cacheBytes how large the cache may be; 0 for what others leave
   */
  static SegmentStores inMemory(
      MemoryObjectStore local, MemoryObjectStore cold, HotBudget hot, LongSupplier cacheBytes) {
    return new SegmentStores(local, cold, null, hot, cacheBytes);
  }

  /** Of stores on the heap: some of their objects, which another engine can share. */
  MemoryObjectStore share(Tier tier, List<String> names) {
    return ((MemoryObjectStore) store(tier)).share(names);
  }

  /** Stores in a database directory and in the places of the cold tier, which it closes. */
  static SegmentStores in(
      DatabaseDirectory directory, RemotePlaces cold, HotBudget hot, LongSupplier cacheBytes) {
    return new SegmentStores(
        new FolderObjectStore(directory.disk(), directory.path(), directory.mappings()),
        cold,
        new NewFile(directory.disk(), directory.path()),
        hot,
        cacheBytes);
  }

  /** The size that the cache may have now. */
  long cacheBytes() {
    return memory.cacheBytes();
  }

  /** Leaves the cache what vector indexes and graphs do not take. */
  void leaveRoomFor(LongSupplier bytesOfIndexes) {
    memory.countSearchIndexes(bytesOfIndexes);
  }

  /** Shrinks the cache by the memory that other consumers have taken. */
  void giveWay() {
    cache.shrink();
  }

  /** How many bytes of decoded rows are worth keeping while a segment is written. */
  long keptBytes() {
    return cacheBytes() / KEPT_SHARE;
  }

  /**
   * Whether background work may bring blocks into the cache. If a long load cycled its rows through
   * a full cache, evicted blocks would fill the old generation and cause full collections.
   */
  boolean hasSpareCache() {
    return cache.usedBytes() < cacheBytes() / 2;
  }

  /** Leaves the memory of the cache to others. */
  void close() {

    if (repair instanceof SegmentRepair open) {
      open.close();
    }
    memory.close();
    if (places != null) {
      places.close();
    }
  }

  /** How often blocks were found in the cache. */
  EngineMetrics.CacheUse cacheUse() {
    return cache.use();
  }

  /** The same of one table. */
  EngineMetrics.CacheUse cacheUse(long tableId) {
    return cache.use(tableId);
  }

  /** Bytes that had to leave the cache since opening. */
  long evictedBytes() {
    return cache.evictedBytes();
  }

  /**
   * Evicts the blocks that the opening read to build indexes, unless all fit. They would keep the
   * previous working set out of the cache.
   */
  void endOpening() {
    if (cache.evictedBytes() > 0) {
      cache.clear();
    }
  }

  /** What counts of read rows take. */
  CountMemory counts() {
    return counts;
  }

  /** Ids from this one on are free. */
  void segmentIdsFrom(long id) {
    nextSegmentId.set(id);
  }

  ObjectStore store(Tier tier) {
    return switch (tier) {
      case HOT, WARM -> local;
      case COLD -> cold;
    };
  }

  /** What of COLD is in the network; null in memory. */
  @Nullable RemotePlaces places() {
    return places;
  }

  /** Whether a segment is in the network, where a failure to read it is no damage. */
  boolean isRemote(Segment segment) {
    return places != null && segment.tier() == Tier.COLD && places.isRemote(segment.name());
  }

  /** Whether a segment is in a store that did not answer lately. */
  boolean isAway(Segment segment) {
    return places != null && isRemote(segment) && places.isAway(segment.name());
  }

  /** Verifies the checksum of a segment's object in its store, bypassing cached copies. */
  void verify(Segment segment) {
    RemotePlaces remote = places;
    if (remote == null || segment.tier() != Tier.COLD || !remote.isRemote(segment.name())) {
      verify(store(segment.tier()), segment.name(), segment.sizeBytes(), segment.crc32c());
    } else if (remote.storedChecksum(segment.name(), segment.sizeBytes()) != segment.crc32c()) {
      throw damaged(remote, segment.name());
    }
  }

  /** Makes the folder of a user-defined tier. */
  void prepare(TierDefinition tier) {
    if (places == null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a database in memory has no tiers but HOT, WARM and COLD; open one in a directory");
    }
    if (RemoteStores.isRemote(tier.location())) {
      places.create(tier.place(), tier.location());
      return;
    }
    // A folder of this tier alone, so that nobody else's files lie between its own.
    String unique = Long.toHexString(ThreadLocalRandom.current().nextLong());
    places.link(
        tier.place(), Path.of(tier.location()).resolve("phenixdb-" + tier.name() + "-" + unique));
  }

  /** The same on a node that has not run the CREATE TIER itself. */
  void prepareIfAbsent(TierDefinition tier) {
    if (places == null || !places.has(tier.place())) {
      prepare(tier);
    }
  }

  /** Begins a segment; the caller closes the writer. */
  SegmentWriter writer(TableDefinition table, int[] columnIds, DataType[] types, Tier tier)
      throws IOException {
    NewFile home = directory;
    String name = "/segment-" + nextTemporary.getAndIncrement() + ".tmp";
    NewFile temporary =
        home == null
            ? null
            : new NewFile(
                home.disk(),
                // Not elsewhere: the folder tells which key it is encrypted with.
                home.path().resolve(folder("tables", table.name(), table.id()) + name));
    return new SegmentWriter(
        table.id(), columnIds, types, tier == Tier.COLD, temporary, SeriesColumn.of(table));
  }

  /** Stores a finished segment, verifies what was stored, and opens it. */
  Segment store(SegmentWriter.Finished finished, TableDefinition table, TierPlace place)
      throws IOException {
    // The id makes the name unique even if the same rows come back to a tier that they have left.
    long id = nextSegmentId.getAndIncrement();
    String prefix = places == null ? place.prefix() : places.prefix(place);
    String folder = prefix + folder("tables", table.name(), table.id());
    String name = folder + "/" + id + "-" + finished.digest() + ".seg";
    long sizeBytes = finished.image().sizeBytes();
    ObjectStore store = store(place.tier());
    store.put(name, finished.image());
    if (finished.image() instanceof StoredImage.InFile file) {
      file.disk().delete(file.path());
    }
    verify(store, name, sizeBytes, finished.crc32c());
    return open(
        new Segment.Address(id, place.tier(), name, sizeBytes, finished.crc32c()),
        SegmentFooters.NONE);
  }

  private Segment open(Segment.Address address, SegmentFooters known) {
    return new Segment(
        address, store(address.tier()), cache, counts, known, damage -> repair(address, damage));
  }

  /** Has damaged segments on this machine's own disk repaired from now on. */
  void repairBy(SegmentRepair others) {
    repair = others;
  }

  /** Returns when a segment is whole; else throws. */
  private void repair(Segment.Address address, DatabaseException damage) {
    SegmentRepair others = repair;
    NewFile home = directory;
    if (others == null || home == null || address.tier() == Tier.COLD) {
      throw damage;
    }
    NewFile temporary = new NewFile(home.disk(), home.path().resolve(address.name() + ".fetched"));
    others.repair(address, local, temporary, damage);
  }

  /** The folder of a table or an index: its name, as far as file systems allow, and its id. */
  static String folder(String kind, QualifiedName object, long id) {
    String name = object.schema() + "." + object.name();
    String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9._-]", "_");
    String bounded = plain.length() > 80 ? plain.substring(0, 80) : plain;
    return kind + "/" + bounded + "-" + id;
  }

  /** The name of a file of end marks. */
  private static String endsName(Segment segment, long count, long crc32c) {
    String base = segment.name().substring(0, segment.name().length() - ".seg".length());
    return base + "-" + count + "-" + Long.toHexString(crc32c) + ".ends";
  }

  /** Reads an object back and compares its checksum. */
  static void verify(ObjectStore store, String name, long sizeBytes, long crc32c) {
    long stored = store.sizeBytes(name);
    if (stored != sizeBytes || StoredChecksum.of(store, name, stored) != crc32c) {
      throw damaged(store, name);
    }
  }

  private static DatabaseException damaged(ObjectStore store, String name) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED,
        store.location(name) + " is damaged at offset 0: it has another checksum than its list");
  }

  /** Opens a segment of a manifest with its end marks. */
  Segment open(SegmentFiles files, SegmentFooters known) {
    Segment segment =
        open(
            new Segment.Address(
                files.id(), files.tier(), files.file(), files.sizeBytes(), files.crc32c()),
            known);
    String ends = files.ends();
    if (ends != null) {
      // Not through a mapping, which would outlive this reading and keep Windows from replacing the
      // file.
      ObjectStore store =
          directory == null ? local : new FolderObjectStore(directory.disk(), directory.path());
      long size = store.sizeBytes(ends);
      verify(store, ends, size, files.endsCrc32c());
      byte[] bytes = new byte[(int) size];
      store.getRange(ends, 0, bytes.length).get(bytes);
      segment.restoreEnds(bytes, local.location(ends) + " offset 0");
    }
    return segment;
  }

  /** How a manifest names a segment without end marks. */
  static SegmentFiles describe(Segment segment) {
    return files(segment, null, 0);
  }

  /**
   * Stores the end marks of a segment and returns how a manifest names both.
   *
   * @param count number of marks, which only grows: with it a name never means two contents
   */
  SegmentFiles storeEnds(Segment segment, byte[] marks, long count) {
    CRC32C crc = new CRC32C();
    crc.update(marks);
    String name = endsName(segment, count, crc.getValue());
    local.put(name, new StoredImage.InMemory(marks));
    return files(segment, name, crc.getValue());
  }

  private static SegmentFiles files(Segment segment, @Nullable String ends, long endsCrc32c) {
    return new SegmentFiles(
        segment.id(),
        segment.tier(),
        segment.name(),
        segment.sizeBytes(),
        segment.crc32c(),
        ends,
        endsCrc32c);
  }
}

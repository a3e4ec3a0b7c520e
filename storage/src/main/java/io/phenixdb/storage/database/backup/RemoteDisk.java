package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.FileMapping;
import io.phenixdb.storage.runtime.file.ForwardingDisk;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.StoredImage;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps one folder of a disk to an object store, for the operations that backups use. A file that is
 * created there grows in a local folder, and is stored when it is renamed to its name.
 *
 * <p>BACKUP.json, which is replaced each time, is a new object each time, {@code
 * BACKUP-NUMBER.json}: the one with the largest number counts, and of two backups that end at the
 * same time one finds its number taken. Lists may be old; what decides is asked for by its name.
 * Confined to one thread.
 */
final class RemoteDisk extends ForwardingDisk {
  private static final int STREAM_BYTES = 8 << 20;

  private final Disk local;
  private final Path root;
  private final Path scratch;
  private final RemoteStore store;

  /** The objects that are known, with their sizes; null until first use. */
  private @Nullable Map<String, Long> sizes;

  /** The number of the newest BACKUP.json, 0 when there is none. */
  private long newest = -1;

  /**
   * A disk.
   *
   * @param root stands for the store; there is no such folder
   * @param scratch a folder for files that grow
   */
  RemoteDisk(Disk local, Path root, Path scratch, RemoteStore store) {
    super(local);
    this.local = local;
    this.root = root;
    this.scratch = scratch;
    this.store = store;
  }

  private boolean isHere(Path path) {
    return !path.startsWith(root);
  }

  /** The object of a file. */
  private String name(Path file) {
    String name = root.relativize(file).toString().replace('\\', '/');
    return name.equals(BackupFile.NAME) ? numbered(newest()) : name;
  }

  private static String numbered(long number) {
    return String.format(Locale.ROOT, "BACKUP-%08d.json", number);
  }

  private Path scratch(Path file) {
    return scratch.resolve(root.relativize(file).toString().replace('\\', '/').replace('/', '-'));
  }

  private Map<String, Long> sizes() {
    Map<String, Long> known = sizes;
    if (known == null) {
      known = new TreeMap<>(store.sizes());
      sizes = known;
    }
    return known;
  }

  private long newest() {
    if (newest < 0) {
      long number = 0;
      for (String name : sizes().keySet()) {
        if (name.matches("BACKUP-[0-9]{8}\\.json")) {
          number = Math.max(number, Long.parseLong(name.substring(7, 15)));
        }
      }
      while (store.exists(numbered(number + 1))) {
        number++;
      }
      newest = number;
    }
    return newest;
  }

  private @Nullable Long size(Path file) {
    String name = name(file);
    Long known = sizes().get(name);
    if (known == null && store.exists(name)) {
      known = store.sizeBytes(name);
      sizes().put(name, known);
    }
    return known;
  }

  @Override
  public boolean exists(Path path) {
    return isHere(path) ? local.exists(path) : path.equals(root) || size(path) != null;
  }

  @Override
  public boolean isFolder(Path path) {
    return isHere(path)
        ? local.isFolder(path)
        : path.equals(root)
            || sizes().keySet().stream()
                .anyMatch(name -> root.resolve(name).startsWith(path) && size(path) == null);
  }

  @Override
  public List<Path> entries(Path folder) throws IOException {
    return isHere(folder)
        ? local.entries(folder)
        : sizes().keySet().stream()
            .map(root::resolve)
            .filter(file -> file.startsWith(folder) && !file.equals(folder))
            .map(file -> folder.resolve(folder.relativize(file).getName(0)))
            .distinct()
            .sorted()
            .toList();
  }

  @Override
  public void createFolders(Path folder) throws IOException {
    if (isHere(folder)) {
      local.createFolders(folder);
    }
  }

  @Override
  public DiskFile create(Path file) throws IOException {
    if (isHere(file)) {
      return local.create(file);
    }
    local.createFolders(scratch);
    return local.create(scratch(file));
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    if (isHere(file)) {
      return local.open(file);
    }
    throw new IOException("objects do not change: " + file);
  }

  @Override
  public long sizeBytes(Path file) throws IOException {
    if (isHere(file)) {
      return local.sizeBytes(file);
    }
    Long size = size(file);
    if (size == null) {
      throw new NoSuchFileException(file.toString());
    }
    return size;
  }

  @Override
  public FileMapping map(Path file) throws IOException {
    return isHere(file)
        ? local.map(file)
        : FileMapping.copied(
            MemorySegment.ofArray(read(file, 0, Math.toIntExact(sizeBytes(file)))));
  }

  @Override
  public byte[] read(Path file, long offsetBytes, int lengthBytes) throws IOException {
    if (isHere(file)) {
      return local.read(file, offsetBytes, lengthBytes);
    }
    if (offsetBytes + lengthBytes > sizeBytes(file)) {
      throw new EOFException(file.toString());
    }
    ByteBuffer range = store.getRange(name(file), offsetBytes, lengthBytes);
    byte[] bytes = new byte[range.remaining()];
    range.get(bytes);
    return bytes;
  }

  @Override
  public InputStream stream(Path file) throws IOException {
    return isHere(file) ? local.stream(file) : new Ranges(file, sizeBytes(file));
  }

  /** Reads a file in large ranges. */
  private final class Ranges extends InputStream {
    private final Path file;
    private final long sizeBytes;
    private byte[] range = {};
    private int position;
    private long next;

    Ranges(Path file, long sizeBytes) {
      this.file = file;
      this.sizeBytes = sizeBytes;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int count) throws IOException {
      if (position == range.length) {
        if (next == sizeBytes) {
          return -1;
        }
        range = RemoteDisk.this.read(file, next, (int) Math.min(STREAM_BYTES, sizeBytes - next));
        next += range.length;
        position = 0;
      }
      int now = Math.min(count, range.length - position);
      System.arraycopy(range, position, bytes, from, now);
      position += now;
      return now;
    }
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    if (isHere(to)) {
      local.rename(from, to);
      return;
    }
    Path grown = scratch(from);
    long sizeBytes = local.sizeBytes(grown);
    if (to.equals(root.resolve(BackupFile.NAME))) {
      complete(local.read(grown, 0, Math.toIntExact(sizeBytes)));
    } else {
      store.put(name(to), new StoredImage.InFile(local, grown, sizeBytes));
    }
    sizes().put(name(to), sizeBytes);
    local.delete(grown);
  }

  private void complete(byte[] contents) {
    long number = newest() + 1;
    if (!store.putNew(numbered(number), contents)
        && !store
            .getRange(numbered(number), 0, (int) store.sizeBytes(numbered(number)))
            .equals(ByteBuffer.wrap(contents))) {
      throw new DatabaseException(
          SqlState.OBJECT_IN_USE,
          "another backup to " + root + " was completed meanwhile; take this one again");
    }
    newest = number;
  }

  @Override
  public boolean link(Path file, Path name) throws IOException {
    return isHere(name) && local.link(file, name);
  }

  @Override
  public void delete(Path file) throws IOException {
    if (isHere(file)) {
      local.delete(file);
    } else if (local.exists(scratch(file))) {
      local.delete(scratch(file));
    } else {
      store.delete(name(file));
      sizes().remove(name(file));
    }
  }

  @Override
  public void syncFolder(Path folder) throws IOException {
    if (isHere(folder)) {
      local.syncFolder(folder);
    }
  }

  /** Takes no lock: of two concurrent backups, the second to end is refused. */
  @Override
  public @Nullable DiskLock lock(Path file) throws IOException {
    return isHere(file) ? local.lock(file) : () -> {};
  }
}

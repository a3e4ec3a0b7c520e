package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.FileContent;
import io.phenixdb.storage.runtime.file.Sha256;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.StoredImage;
import io.phenixdb.storage.tier.encryption.EncryptedLayout.Header;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An object store whose objects are encrypted before they are uploaded. An object is a sealed file
 * under its name with {@code .KEY} and {@value #ENDING} behind it, where KEY is the number of its
 * schema's data key, and left out for the key that schemas share. The salt is the SHA-256 of the
 * name, so that reading a part costs one request. That is safe as long as a name never means two
 * contents. Objects from before their schema had a key, or the database was encrypted, are found
 * under the names that they have. Objects of {@link #putNew} are not encrypted, because copies of
 * the database detect each other through them. Thread-safe.
 */
final class EncryptedStore implements RemoteStore {
  static final String ENDING = ".sealed";

  private static final int COPY_BYTES = 1 << 18;

  private final RemoteStore store;
  private static final Pattern STORED = Pattern.compile("(.+?)(?:\\.[0-9]+)?\\" + ENDING);

  private final DataKeys keys;
  private final Disk disk;

  /** What was read lately, by name. */
  private final Map<String, Known> known = new ConcurrentHashMap<>();

  /**
   * An object.
   *
   * @param isExpected whether the name has not been confirmed yet
   */
  private record Known(FileContent content, boolean isExpected) {}

  /**
   * In front of a store, which is closed with this one.
   *
   * @param disk where sealed files grow before they are stored
   */
  EncryptedStore(RemoteStore store, DataKeys keys, Disk disk) {
    this.store = store;
    this.keys = keys;
    this.disk = disk;
  }

  private DataKey key(String name) {
    return keys.ofFile(Path.of(name));
  }

  private String stored(String name, DataKey key) {
    return name + (key.id() == keys.shared().id() ? "" : "." + key.id()) + ENDING;
  }

  private static Header header(String name, DataKey key) {
    MessageDigest digest = Sha256.digest();
    byte[] salt = digest.digest(name.getBytes(StandardCharsets.UTF_8));
    return new Header(EncryptedLayout.FORMAT_VERSION, key.id(), salt);
  }

  /** An object as it is stored. */
  private record StoredObject(RemoteStore store, String name, long sizeBytes)
      implements FileContent {
    @Override
    public ByteBuffer range(long offsetBytes, int lengthBytes) {
      return store.getRange(name, offsetBytes, lengthBytes);
    }
  }

  private Known sealed(String name, DataKey key, long storedBytes, boolean isExpected) {
    try {
      String object = stored(name, key);
      FileContent stored = new StoredObject(store, object, storedBytes);
      return new Known(
          new EncryptedContent(Path.of(object), stored, header(name, key), key), isExpected);
    } catch (IOException e) {
      throw DiskFailure.of("cannot read " + store.location(name), e);
    }
  }

  private Known look(String name) {
    for (DataKey key : List.of(key(name), keys.shared())) {
      String object = stored(name, key);
      if (store.exists(object)) {
        return sealed(name, key, store.sizeBytes(object), false);
      }
    }
    return new Known(new StoredObject(store, name, store.sizeBytes(name)), false);
  }

  private Known find(String name) {
    return known.computeIfAbsent(name, this::look);
  }

  @Override
  public void expect(String name, long sizeBytes) {
    known.computeIfAbsent(
        name, key -> sealed(name, key(name), EncryptedLayout.fileBytes(sizeBytes), true));
  }

  @Override
  public void put(String name, StoredImage image) {
    DataKey key = key(name);
    try {
      if (image instanceof StoredImage.InFile file) {
        Path grown = file.path().resolveSibling(file.path().getFileName() + ENDING + ".tmp");
        try {
          DiskFile out = disk.create(grown);
          seal(name, key, image, out);
          long size = disk.sizeBytes(grown);
          store.put(stored(name, key), new StoredImage.InFile(disk, grown, size));
        } finally {
          disk.delete(grown);
        }
      } else {
        HeapFile out = new HeapFile();
        seal(name, key, image, out);
        store.put(stored(name, key), new StoredImage.InMemory(out.content()));
      }
      known.remove(name);
    } catch (IOException e) {
      throw DiskFailure.of("cannot encrypt " + name, e);
    }
  }

  private static void seal(String name, DataKey key, StoredImage image, DiskFile out)
      throws IOException {
    try (InputStream in = image.open();
        DiskFile file = new EncryptedFileWriter(out, key, header(name, key))) {
      byte[] buffer = new byte[COPY_BYTES];
      long at = 0;
      for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
        file.write(at, buffer, 0, count);
        at += count;
      }
    }
  }

  @Override
  public boolean putNew(String name, byte[] content) {
    known.put(name, new Known(new StoredObject(store, name, content.length), false));
    return store.putNew(name, content);
  }

  @Override
  public boolean hasConditionalWrites() {
    return store.hasConditionalWrites();
  }

  @Override
  public ByteBuffer getRange(String name, long offsetBytes, int lengthBytes) {
    Known object = find(name);
    try {
      return object.content().range(offsetBytes, lengthBytes);
    } catch (IOException e) {
      throw DiskFailure.of("cannot read " + store.location(name), e);
    } catch (DatabaseException e) {
      if (e.state() != SqlState.DATA_CORRUPTED || !object.isExpected()) {
        throw e;
      }
      known.put(name, look(name)); // It may be from before.
      return getRange(name, offsetBytes, lengthBytes);
    }
  }

  @Override
  public long sizeBytes(String name) {
    return find(name).content().sizeBytes();
  }

  @Override
  public boolean exists(String name) {
    return store.exists(name) || names(name).stream().anyMatch(store::exists);
  }

  @Override
  public void delete(String name) {
    known.remove(name);
    names(name).forEach(store::delete);
    store.delete(name);
  }

  /** What an object may be called that is sealed. */
  private Set<String> names(String name) {
    return new TreeSet<>(List.of(stored(name, key(name)), stored(name, keys.shared())));
  }

  @Override
  public Map<String, Long> sizes() {
    Map<String, Long> sizes = new TreeMap<>();
    store
        .sizes()
        .forEach((name, size) -> {
          Matcher sealed = STORED.matcher(name);
          if (sealed.matches()) {
            sizes.put(sealed.group(1), EncryptedLayout.contentBytes(size));
          } else {
            sizes.put(name, size);
          }
        });
    return sizes;
  }

  @Override
  public String location(String name) {
    return store.location(name);
  }

  @Override
  public void close() {
    store.close();
  }
}

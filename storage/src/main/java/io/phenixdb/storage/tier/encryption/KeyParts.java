package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.LocalDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The parts of schema keys that are stored beside the master key, one file each. No backup has
 * them, so deleting a part destroys its key. A destroyed part leaves an empty file, which
 * distinguishes it from a lost one. Thread-safe.
 */
final class KeyParts {
  private static final int NAME_BYTES = 8;

  private final Disk disk = new LocalDisk();
  private final Path folder;

  /** The parts in a folder, which is made when there is a first one. */
  KeyParts(Path folder) {
    this.folder = folder;
  }

  Path folder() {
    return folder;
  }

  /** Keeps a part; returns its name once it survives a power failure. */
  String add(byte[] part) throws IOException {
    String name = HexFormat.of().formatHex(DataKey.randomBytes(NAME_BYTES));
    String text = Base64.getEncoder().encodeToString(part) + "\n";
    disk.createFolders(folder);
    DurableFiles.replace(disk, folder.resolve(name), text.getBytes(StandardCharsets.US_ASCII));
    return name;
  }

  /**
   * A part; null when it was destroyed.
   *
   * @param schema whose key it is of, for messages
   * @throws DatabaseException 55000 when it is missing, XX001 when it is damaged
   */
  byte @Nullable [] read(String name, String schema) {
    Path file = folder.resolve(name);
    if (!disk.exists(file)) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the key of schema "
              + schema
              + " needs the file "
              + file
              + ", which is missing; bring back the newest copy of that folder");
    }
    try {
      byte[] bytes = disk.read(file, 0, Math.toIntExact(disk.sizeBytes(file)));
      if (bytes.length == 0 || bytes[0] == 0) {
        return null; // Written over, and a crash may have come before it was emptied.
      }
      String text = new String(bytes, StandardCharsets.US_ASCII);
      byte[] part = Base64.getDecoder().decode(text.strip());
      if (part.length == DataKey.BYTES) {
        return part;
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot read " + file, e);
    } catch (IllegalArgumentException e) {
      throw damaged(file, e);
    }
    throw damaged(file, null);
  }

  private static DatabaseException damaged(Path file, @Nullable Exception cause) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED,
        file + " is damaged at offset 0; bring back a copy of that folder",
        cause);
  }

  /** Takes a part away from other users. */
  void makePrivate(String name) {
    disk.makePrivate(folder.resolve(name));
  }

  /** Destroys a part; what stood there is written over first. */
  void destroy(String name) throws IOException {
    Path file = folder.resolve(name);
    if (disk.exists(file)) {
      int size = Math.toIntExact(disk.sizeBytes(file));
      try (DiskFile out = disk.open(file)) {
        out.write(0, new byte[size], 0, size);
        out.force();
      }
    }
    DurableFiles.replace(disk, file, new byte[0]);
  }
}

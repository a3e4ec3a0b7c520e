package io.phenixdb.storage.log.manifest;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads and writes MANIFEST.json: three members that identify and verify the file, then the
 * manifest. Stateless.
 */
public final class ManifestFile {
  /** Its name in the database directory. */
  public static final String NAME = "MANIFEST.json";

  /** The format version of an encrypted manifest, whose plaintext has a version of its own. */
  public static final long SEALED_VERSION = 4;

  private static final String FORMAT = "phenixdb";
  private static final long FORMAT_VERSION = 19;

  private ManifestFile() {}

  /** Replaces the manifest of a directory; afterwards it survives a power failure. */
  public static void write(Disk disk, Path directory, Manifest manifest) throws IOException {
    Map<String, Object> body = RecordJson.toJson(manifest);
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("format", FORMAT);
    json.put("formatVersion", FORMAT_VERSION);
    json.put("crc32c", JsonText.checksum(body));
    json.put("manifest", body);
    DurableFiles.replace(
        disk, directory.resolve(NAME), JsonText.write(json).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Reads the manifest of a directory.
   *
   * @throws DatabaseException XX001 when it is damaged, 0A000 when a newer release wrote it
   */
  public static Manifest read(Disk disk, Path directory) {
    Path file = directory.resolve(NAME);
    String text;
    try {
      byte[] bytes = disk.read(file, 0, Math.toIntExact(disk.sizeBytes(file)));
      text = new String(bytes, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "cannot read " + file + ": " + e.getMessage(), e);
    }
    if (!(JsonText.read(text, file.toString()) instanceof Map<?, ?> json)
        || !FORMAT.equals(json.get("format"))
        || !(json.get("formatVersion") instanceof Long version)) {
      throw damaged(file);
    }
    if (version == SEALED_VERSION && json.get("sealed") != null) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          file
              + " is encrypted, but damaged at offset 0, or "
              + DatabaseDirectory.ENCRYPTION
              + ", which has the keys, is missing; restore them from a backup");
    }
    if (version > FORMAT_VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the database in "
              + directory
              + " has format version "
              + version
              + ", this release reads up to "
              + FORMAT_VERSION
              + "; open it with a newer release");
    }
    Object body = json.get("manifest");
    if (!(json.get("crc32c") instanceof Long crc)
        || body == null
        || JsonText.checksum(body) != crc) {
      throw damaged(file);
    }
    return RecordJson.fromJson(body, Manifest.class, file.toString());
  }

  private static DatabaseException damaged(Path file) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED, file + " is damaged at offset 0; restore it from a backup");
  }
}

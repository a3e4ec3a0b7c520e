package io.phenixdb.storage.log.manifest;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.json.JsonEnvelope;
import io.phenixdb.storage.runtime.json.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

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
  private static final long FORMAT_VERSION = 20;
  private static final JsonEnvelope ENVELOPE =
      new JsonEnvelope(FORMAT, FORMAT_VERSION, "manifest", "restore it from a backup");

  private ManifestFile() {}

  /** Replaces the manifest of a directory; afterwards it survives a power failure. */
  public static void write(Disk disk, Path directory, Manifest manifest) throws IOException {
    Map<String, Object> json = ENVELOPE.wrap(FORMAT_VERSION, manifest);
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
    Map<?, ?> json =
        ENVELOPE.read(file, () -> disk.read(file, 0, Math.toIntExact(disk.sizeBytes(file))));
    if (Objects.equals(json.get("formatVersion"), SEALED_VERSION) && json.get("sealed") != null) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          file
              + " is encrypted, but damaged at offset 0, or "
              + DatabaseDirectory.ENCRYPTION
              + ", which has the keys, is missing; restore them from a backup");
    }
    return ENVELOPE.unwrap(file, json, Manifest.class);
  }
}

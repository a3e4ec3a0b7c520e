package io.phenixdb.storage.tier.remote;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * STORE.json: where the objects of a place are. Its components are the members of the file:
 * renaming one changes the format.
 *
 * @param formatVersion 1
 * @param location what the user has given, such as {@code s3://bucket/prefix}
 * @param root the folder below it that new objects go to
 * @param claim the number of the last claim to it that was made or tried, 0 for none
 * @param token what that claim says
 */
record PlaceFile(long formatVersion, String location, String root, long claim, String token) {
  static final String NAME = "STORE.json";
  private static final long VERSION = 1;

  /** An unclaimed location. */
  static PlaceFile unclaimed(String location, String root) {
    return new PlaceFile(VERSION, location, root, 0, "");
  }

  /** The same after another claim. */
  PlaceFile claimed(long number, String by) {
    return new PlaceFile(formatVersion, location, root, number, by);
  }

  /** Replaces the file of a place. */
  void write(Disk disk, Path folder) throws IOException {
    DurableFiles.replace(
        disk,
        folder.resolve(NAME),
        JsonText.write(RecordJson.toJson(this)).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Reads the file of a place.
   *
   * @throws DatabaseException XX001 when it is damaged, 0A000 when a newer release wrote it
   */
  static PlaceFile read(Disk disk, Path folder) throws IOException {
    Path file = folder.resolve(NAME);
    byte[] bytes = disk.read(file, 0, Math.toIntExact(disk.sizeBytes(file)));
    PlaceFile place =
        RecordJson.fromJson(
            JsonText.read(new String(bytes, StandardCharsets.UTF_8), file.toString()),
            PlaceFile.class,
            file.toString());
    if (place.formatVersion() > VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          file + " has format version " + place.formatVersion() + "; use a newer release");
    }
    return place;
  }
}

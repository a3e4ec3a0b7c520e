package io.phenixdb.torture.storage;

import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.table.search.DerivedIndexes;
import io.phenixdb.torture.disk.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.Random;

/** Opens engines on simulated disks, without background threads. Stateless. */
final class Engines {
  /** Where the database is on each simulated disk. */
  static final Path DATABASE = Path.of("/disk/db");

  private static final int GROUP_MILLIS = 10_000;

  private Engines() {}

  static StorageOptions options(Path directory, Durability durability) {
    return new StorageOptions(
        directory, true, durability, GROUP_MILLIS, 1024, null, false, Clock.systemUTC());
  }

  static StorageEngine open(SimulatedDisk disk, Durability durability) {
    return open(disk, durability, "");
  }

  /**
   * The same with a file of master keys, which encrypts the database if it is not yet.
   *
   * @param encryptionKey on the real disk; empty for none, or the one used before
   */
  static StorageEngine open(SimulatedDisk disk, Durability durability, String encryptionKey) {
    StorageOptions options = options(DATABASE, durability);
    return DatabaseFiles.open(
        options.with(options.operations().withEncryptionKey(encryptionKey)),
        new DerivedIndexes(),
        disk);
  }

  /** Writes a file of master keys. */
  static String newKey(Path folder) throws IOException {
    byte[] key = new byte[32];
    new Random(folder.hashCode()).nextBytes(key);
    return Files.writeString(folder.resolve("master.key"), Base64.getEncoder().encodeToString(key))
        .toString();
  }
}

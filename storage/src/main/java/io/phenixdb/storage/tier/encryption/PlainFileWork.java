package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.engine.AdvisoryFile;
import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts the plain files of an existing database, and re-encrypts those whose schema has got its
 * own key. Each is rewritten under a temporary name, synced and renamed. A crash leaves either
 * version complete, and the next opening resumes. Confined to one thread.
 *
 * <ol>
 *   <li>{@link #begin}, while nobody else uses the database: the wrapped keys, then the few files
 *       that are replaced now and then, the manifest among them.
 *   <li>{@link #step}, while it is used: all others, which never change. {@link PendingRewrites}
 *       reads them meanwhile.
 * </ol>
 */
public final class PlainFileWork {
  private static final Logger LOGGER = LoggerFactory.getLogger(PlainFileWork.class);

  /** What of a database directory is read through the engine's disk, and has no parts sealed. */
  private static final Set<String> OURS =
      Set.of(
          "MANIFEST.json",
          "heat.bin",
          AdvisoryFile.USAGE.fileName(),
          AdvisoryFile.TUNING.fileName(),
          "tables",
          "indexes",
          "keys",
          "cold",
          "cache",
          Sharding.FOLDER);

  /** What the names of files end with that are replaced under their name. */
  private static final Set<String> REPLACED = Set.of("json", "bin");

  private final Encryption encryption;
  private final EncryptedDisk disk;
  private final Path directory;
  private final Path cold;
  private final Runnable endOfLog;
  private final Deque<Path> left = new ArrayDeque<>();
  private boolean begun;
  private long files;

  /**
   * The work on a database.
   *
   * @param cold the folder of the COLD tier
   * @param endOfLog has the log forget what it holds from before
   */
  public PlainFileWork(Encryption encryption, Path directory, Path cold, Runnable endOfLog) {
    this.encryption = encryption;
    this.disk = (EncryptedDisk) encryption.disk();
    this.directory = directory;
    this.endOfLog = endOfLog;
    this.cold = cold;
  }

  private void beginWalk() {
    left.push(directory);
    if (!cold.startsWith(directory)) {
      left.push(cold);
    }
  }

  /** Encrypts what others may replace later on. */
  public void begin() {
    encryption.begin(false);
    beginWalk();
    try {
      while (!left.isEmpty()) {
        take(left.pop(), true);
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot encrypt " + directory, e);
    }
  }

  /** Encrypts a file; false when there is none left. */
  public boolean step() {
    try {
      if (!begun) {
        begun = true;
        endOfLog.run();
        beginWalk();
      }
      Path next = left.poll();
      if (next != null) {
        take(next, false);
        return true;
      }
      encryption.complete(true);
      LOGGER.info("{} is encrypted: {} files were rewritten", directory, files);
    } catch (IOException | RuntimeException e) {
      LOGGER.warn(
          "{} is only partly encrypted; encryption resumes at the next opening: {}",
          directory,
          e.toString());
    }
    return false;
  }

  private void take(Path path, boolean replaced) throws IOException {
    if (disk.isFolder(path)) {
      for (Path entry : disk.entries(path)) {
        if (!isEngineFolder(path) || OURS.contains(name(entry))) {
          left.push(entry);
        }
      }
    } else if (disk.exists(path)
        && !PlainFiles.isBeingWritten(path)
        && REPLACED.contains(name(path).substring(name(path).lastIndexOf('.') + 1)) == replaced) {
      try {
        encrypt(path);
      } catch (NoSuchFileException e) {
        LOGGER.debug("{} is gone", path); // Nobody needed it any more.
      }
    }
  }

  private boolean isEngineFolder(Path path) {
    return path.equals(directory) || directory.resolve(Sharding.FOLDER).equals(path.getParent());
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private void encrypt(Path file) throws IOException {
    if (PlainFiles.contains(file) || disk.isRightlySealed(file)) {
      return;
    }
    disk.rewrite(file);
    disk.syncFolder(Objects.requireNonNull(file.getParent()));
    files++;
  }
}

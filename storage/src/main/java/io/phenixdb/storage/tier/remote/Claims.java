package io.phenixdb.storage.tier.remote;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.tier.RemoteStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which database owns the objects of a location. A copied directory refers to the same
 * objects as its original, so neither may delete them.
 *
 * <p>Claims are numbered objects, {@code ROOT/claims/NUMBER}. Each is created by a conditional put
 * and holds a random token:
 *
 * <ol>
 *   <li>A database claims the next number when it has been opened, and before it deletes anything.
 *   <li>If the number is taken, another copy of the database uses the same root. The database then
 *       appends a claim, so that the others notice before they delete again, and switches to a new
 *       root. Objects below the old root are never deleted.
 * </ol>
 *
 * <p>The number and the token are written to disk first, so that the database recognizes its own
 * claim after a crash or a lost response. Confined to one thread at a time.
 */
final class Claims {
  private static final Logger LOGGER = LoggerFactory.getLogger(Claims.class);
  private static final int WORD_BYTES = 32;

  private final Disk disk;
  private final Path folder;
  private final Supplier<RemoteStore> store;
  private final Supplier<String> words;
  private volatile PlaceFile file;

  /** Whether the claim that the file names is known to be ours. */
  private boolean certain;

  /**
   * The claims of a place.
   *
   * @param folder where STORE.json is
   * @param words makes words of 32 characters, each once
   */
  Claims(
      Disk disk, Path folder, PlaceFile file, Supplier<RemoteStore> store, Supplier<String> words) {
    this.disk = disk;
    this.folder = folder;
    this.file = file;
    this.store = store;
    this.words = words;
  }

  /** What is on disk. */
  PlaceFile file() {
    return file;
  }

  /** The folder for new objects. */
  String root() {
    return file.root();
  }

  /**
   * Claims the root.
   *
   * @return whether nobody else has; if somebody has, there is another root now, without a claim
   */
  boolean renew() {
    long next = file.claim() + 1;
    if (!certain && file.claim() > 0) {
      String last = name(file.root(), file.claim());
      if (!store.get().exists(last)) {
        next = file.claim(); // It was never made.
      } else if (!isOurs(last, file.token())) {
        leave();
        return false;
      }
    }
    String word = words.get();
    save(file.claimed(next, word));
    certain = false;
    String name = name(file.root(), next);
    if (store.get().putNew(name, word.getBytes(StandardCharsets.UTF_8)) || isOurs(name, word)) {
      certain = true;
      return true;
    }
    leave();
    return false;
  }

  private boolean isOurs(String name, String word) {
    ByteBuffer content = store.get().getRange(name, 0, WORD_BYTES);
    return StandardCharsets.UTF_8.decode(content).toString().equals(word);
  }

  /** Tells the others that they are not alone, and goes elsewhere. */
  private void leave() {
    String shared = file.root();
    long number = file.claim();
    byte[] word = words.get().getBytes(StandardCharsets.UTF_8);
    boolean told = false;
    while (!told) {
      told = store.get().putNew(name(shared, ++number), word);
    }
    save(PlaceFile.unclaimed(file.location(), root(words.get())));
    certain = false;
    LOGGER.warn(
        "another copy of this database uses {}/{} too: both will read what is there, neither will"
            + " delete it; new rows go to {}",
        file.location(),
        shared,
        file.root());
  }

  /** A new root. */
  static String root(String word) {
    return "phenixdb-" + word.substring(0, WORD_BYTES / 2);
  }

  private static String name(String root, long number) {
    return String.format(Locale.ROOT, "%s/claims/%08d", root, number);
  }

  private void save(PlaceFile changed) {
    try {
      changed.write(disk, folder);
      file = changed;
    } catch (IOException e) {
      throw DiskFailure.of("cannot write " + folder.resolve(PlaceFile.NAME), e);
    }
  }

  /** Reads the claims of a place that is there. */
  static PlaceFile read(Disk disk, Path folder) {
    try {
      return PlaceFile.read(disk, folder);
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.IO_ERROR,
          "cannot read " + folder.resolve(PlaceFile.NAME) + ": " + e.getMessage(),
          e);
    }
  }
}

package io.phenixdb.storage.column.codec;

import com.github.luben.zstd.util.Native;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the native library of Zstandard where the temporary folder cannot hold it. zstd-jni unpacks
 * the library there at its first use, which fails permanently when the folder is read-only or
 * mounted {@code noexec}, as Docker's tmpfs and hardened hosts have it. Thread-safe.
 */
public final class ZstdLibrary {
  private static final Logger LOGGER = LoggerFactory.getLogger(ZstdLibrary.class);

  /** The system property that sets the folder of zstd-jni. */
  private static final String FOLDER_PROPERTY = "ZstdTempFolder";

  /** Whether it is loaded, or will load by itself. A library belongs to the whole process. */
  private static boolean settled;

  private ZstdLibrary() {}

  /**
   * Loads the library from a database directory or the home folder, unless the temporary folder
   * will do. The unpacked file is deleted at once.
   *
   * @param directory one that this process may write to, or null
   */
  public static synchronized void prepare(@Nullable Path directory) {
    settled =
        settled
            || System.getProperty(FOLDER_PROPERTY) != null
            || allowsExecution(Path.of(System.getProperty("java.io.tmpdir")))
            || (directory != null && loadFrom(directory))
            || loadFrom(Path.of(System.getProperty("user.home")));
  }

  private static boolean allowsExecution(Path folder) {
    // Not createTempFile: its SecureRandom would slow every start down.
    File probe = folder.resolve(".phenix-" + ThreadLocalRandom.current().nextLong()).toFile();
    try {
      return probe.createNewFile() && probe.setExecutable(true) && probe.canExecute();
    } catch (IOException e) {
      return false;
    } finally {
      var unused = probe.delete();
    }
  }

  private static boolean loadFrom(Path folder) {
    if (!allowsExecution(folder)) {
      return false;
    }
    try {
      Native.load(folder.toFile());
      return true;
    } catch (LinkageError e) {
      LOGGER.warn("Zstandard cannot be loaded from {}: {}", folder, e.getMessage());
      return false;
    }
  }

  /** The error for a use of the library that has failed because it is not loaded. */
  static DatabaseException missing(LinkageError cause) {
    return new DatabaseException(
        SqlState.IO_ERROR,
        "the native library of Zstandard, which COLD rows need, cannot be loaded; start Java with -D"
            + FOLDER_PROPERTY
            + "=FOLDER, a folder that is writable and not mounted noexec",
        cause);
  }
}

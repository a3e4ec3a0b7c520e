package io.phenixdb.storage.runtime.file;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;

/**
 * Translates a disk's {@link IOException} to an error for the user. Stateless.
 *
 * <p>Java reports no error number, only the operating system's message. The localized message for a
 * full disk is obtained once, by writing to {@code /dev/full}.
 */
public final class DiskFailure {
  private static final Path FULL_DEVICE = Path.of("/dev/full");
  private static final List<String> ENGLISH =
      List.of("no space left", "quota exceeded", "not enough space");

  private DiskFailure() {}

  /** Whether the disk, or the user's share of it, is full. */
  public static boolean isFull(IOException e) {
    String message = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
    return ENGLISH.stream().anyMatch(message::contains) || message.contains(OfSystem.SENTENCE);
  }

  /** Made when the first error is looked at. */
  private static final class OfSystem {
    static final String SENTENCE = sentence(FULL_DEVICE).toLowerCase(Locale.ROOT);
  }

  /** What the system says when a device is full; an English sentence where there is none. */
  static String sentence(Path device) {
    // Only opened when it is there: a missing one must not be made, and says something else.
    if (Files.exists(device)) {
      try (OutputStream out = Files.newOutputStream(device, StandardOpenOption.WRITE)) {
        out.write(0);
      } catch (IOException e) {
        String said = e.getMessage();
        return said == null || said.isBlank() || said.contains(device.toString())
            ? ENGLISH.getFirst()
            : said;
      }
    }
    return ENGLISH.getFirst();
  }

  /**
   * The error to throw: 53100 when the disk is full, XX001 when a file is damaged, 58030 otherwise.
   *
   * @param what the attempt: "cannot write FILE"
   */
  public static DatabaseException of(String what, IOException e) {
    if (e instanceof DamagedFileException) {
      return new DatabaseException(
          SqlState.DATA_CORRUPTED, e.getMessage() + "; restore it from a backup", e);
    }
    return isFull(e)
        ? new DatabaseException(
            SqlState.DISK_FULL,
            what + ": the disk is full (" + e.getMessage() + "); free some space and try again",
            e)
        : new DatabaseException(SqlState.IO_ERROR, what + ": " + reason(e), e);
  }

  /** Some exceptions of the JDK say nothing but the name of a file. */
  private static String reason(IOException e) {
    return switch (e) {
      case AccessDeniedException denied ->
          "this process has no permission for "
              + denied.getFile()
              + "; give it to the user that runs it";
      case NoSuchFileException missing -> missing.getFile() + " is missing";
      case FileAlreadyExistsException there -> there.getFile() + " is there already";
      case NotDirectoryException file -> file.getFile() + " is no folder";
      default -> e.getMessage() == null ? e.toString() : e.getMessage();
    };
  }
}

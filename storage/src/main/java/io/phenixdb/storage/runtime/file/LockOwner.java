package io.phenixdb.storage.runtime.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The process that has written its name into a lock file. See {@code docs/formats/manifest.md}.
 *
 * @param start tells the process from an earlier or later one with the same id
 * @param folder identifies the file's folder, so that the record means nothing in a copy of it
 */
record LockOwner(long pid, String start, String folder) {
  /** No record is longer. */
  static final int MAX_BYTES = 8192;

  private static final Pattern RECORD = Pattern.compile("1\n(\\d{1,18})\n(.+)\n(.+)\n");
  private static final Path PROCESSES = Path.of("/proc");

  /** The kernel's flag {@code PF_EXITING}, which a zombie also has. */
  private static final int EXITING = 4;

  /** This process; empty where the system does not tell when it started. */
  static Optional<LockOwner> current(String folder) {
    long pid = ProcessHandle.current().pid();
    return startOf(pid).map(start -> new LockOwner(pid, start, folder));
  }

  /** Empty for anything but a complete record, such as the empty file of an earlier release. */
  static Optional<LockOwner> decode(byte[] bytes) {
    Matcher record = RECORD.matcher(new String(bytes, StandardCharsets.UTF_8));
    return record.matches()
        ? Optional.of(
            new LockOwner(Long.parseLong(record.group(1)), record.group(2), record.group(3)))
        : Optional.empty();
  }

  byte[] encode() {
    return ("1\n" + pid + "\n" + start + "\n" + folder + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /** Whether this is another process that still runs and uses the lock file in this folder. */
  boolean isAnotherHolderOf(Path file, String folderOfFile) {
    return pid != ProcessHandle.current().pid()
        && folder.equals(folderOfFile)
        && startOf(pid).filter(start::equals).isPresent()
        && mayHaveOpen(file);
  }

  /** When a process started; empty if it has ended, even if its parent has not yet noticed. */
  private static Optional<String> startOf(long pid) {
    if (!Files.isReadable(PROCESSES.resolve("self/stat"))) {
      return ProcessHandle.of(pid)
          .map(ProcessHandle::info)
          .filter(info -> info.command().isPresent())
          .flatMap(ProcessHandle.Info::startInstant)
          .map(Object::toString);
    }
    // On Linux the JDK's start time moves when the clock is set, so the ticks since boot are used.
    try {
      String status =
          Files.readString(PROCESSES.resolve(pid + "/stat"), StandardCharsets.ISO_8859_1);
      // The fields after the command's name, of which 7 is flags and 20 starttime.
      String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
      boolean ended = fields[0].equals("Z") || (Long.parseLong(fields[6]) & EXITING) != 0;
      return ended ? Optional.empty() : Optional.of(bootId() + " " + fields[19]);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static String bootId() throws IOException {
    Path file = PROCESSES.resolve("sys/kernel/random/boot_id");
    return Files.isReadable(file) ? Files.readString(file).strip() : "-";
  }

  /**
   * False only if the system shows that the process does not have the file open. A record outlives
   * its lock when a copy of the open folder is put back after the owner has closed it.
   */
  private boolean mayHaveOpen(Path file) {
    try (DirectoryStream<Path> open = Files.newDirectoryStream(PROCESSES.resolve(pid + "/fd"))) {
      for (Path descriptor : open) {
        if (isSameFile(descriptor, file)) {
          return true;
        }
      }
      return false;
    } catch (IOException | DirectoryIteratorException e) {
      return true;
    }
  }

  private static boolean isSameFile(Path descriptor, Path file) throws IOException {
    try {
      return Files.isSameFile(descriptor, file);
    } catch (NoSuchFileException e) {
      return false; // It was closed meanwhile.
    }
  }
}

package io.phenixdb.torture.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * What Windows refuses and Linux allows. A simulated disk always follows these rules, because what
 * works with them also works without. Guarded by that disk.
 */
final class WindowsRules {
  /** A path for each handle and mapping. */
  private final List<Path> open = new ArrayList<>();

  private final List<Path> mapped = new ArrayList<>();
  private final List<String> refusals = new ArrayList<>();

  void opened(Path file) {
    open.add(file);
  }

  void closed(Path file) {
    open.remove(file);
  }

  void mapped(Path file) {
    mapped.add(file);
  }

  void unmapped(Path file) {
    mapped.remove(file);
  }

  /** A file that is open or mapped cannot be deleted, renamed or replaced. */
  void requireUnused(Path file) throws IOException {
    requireUnmapped(file);
    if (open.contains(file)) {
      throw refused(new AccessDeniedException(file.toString(), null, "the file is open"));
    }
  }

  /** A mapped file cannot be truncated. */
  void requireUnmapped(Path file) throws IOException {
    if (mapped.contains(file)) {
      throw refused(new AccessDeniedException(file.toString(), null, "the file is mapped"));
    }
  }

  /** Names that differ only in case would be one file there, and on macOS too. */
  void requireDistinct(Path path, Collection<Path> existing) throws IOException {
    for (Path other : existing) {
      if (other.toString().equalsIgnoreCase(path.toString()) && !other.equals(path)) {
        throw refused(
            new FileAlreadyExistsException(
                path.toString(), other.toString(), "the names differ only in case"));
      }
    }
  }

  private IOException refused(IOException refusal) {
    refusals.add(refusal.getMessage());
    return refusal;
  }

  List<String> refusals() {
    return List.copyOf(refusals);
  }

  List<Path> inUse() {
    List<Path> all = new ArrayList<>(open);
    all.addAll(mapped);
    return all;
  }
}

package io.phenixdb.storage.runtime.file;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes files and folders that only their owner can use: modes 600 and 700. On a file system
 * without POSIX permissions they inherit the access rights of their folder. Stateless.
 */
public final class PrivateFiles {
  private static final Logger LOGGER = LoggerFactory.getLogger(PrivateFiles.class);
  private static final Set<PosixFilePermission> FOLDER =
      Set.copyOf(PosixFilePermissions.fromString("rwx------"));
  private static final Set<PosixFilePermission> FILE =
      Set.copyOf(PosixFilePermissions.fromString("rw-------"));

  private PrivateFiles() {}

  /** Creates a folder and the missing ones above it, and returns it. */
  public static Path createFolders(Path folder) throws IOException {
    return Files.createDirectories(folder, mode(folder, FOLDER));
  }

  /** Creates an empty file unless it exists, and returns it. An existing one is not opened. */
  public static Path createFile(Path file) throws IOException {
    try {
      return Files.createFile(file, mode(file, FILE));
    } catch (FileAlreadyExistsException e) {
      return file;
    }
  }

  private static FileAttribute<?>[] mode(Path path, Set<PosixFilePermission> permissions) {
    return hasModes(path)
        ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)}
        : new FileAttribute<?>[0];
  }

  private static boolean hasModes(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  /**
   * Takes a file, or a folder with its content, away from other users. What is missing or private
   * already is left alone. A failure is logged: the process may not own a mounted volume.
   */
  public static void restrict(Path path) {
    restrict(path, false);
  }

  /** As {@link #restrict(Path)}, but also enters a private folder, to which a library has added. */
  public static void restrictAll(Path folder) {
    restrict(folder, true);
  }

  private static void restrict(Path path, boolean always) {
    try {
      if (hasModes(path)
          && Files.exists(path)
          && (always || !FOLDER.containsAll(Files.getPosixFilePermissions(path)))) {
        Restriction restriction = new Restriction();
        Files.walkFileTree(path.toRealPath(), restriction);
        if (restriction.failure != null) {
          throw restriction.failure;
        }
      }
    } catch (IOException e) {
      LOGGER.warn("other users may be able to read {}: {}", path, e.toString());
    }
  }

  /** A folder comes after its content, so that the next call completes an interrupted one. */
  private static final class Restriction extends SimpleFileVisitor<Path> {
    /** The last failure. A file of another owner does not stop the walk. */
    private @Nullable IOException failure;

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      return attributes.isRegularFile() ? restrict(file) : FileVisitResult.CONTINUE;
    }

    /** What cannot be read, such as {@code lost+found}, belongs to somebody else. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException unreadable) {
      return restrict(folder);
    }

    private FileVisitResult restrict(Path path) {
      try {
        Set<PosixFilePermission> permissions = EnumSet.copyOf(FOLDER);
        permissions.retainAll(Files.getPosixFilePermissions(path));
        Files.setPosixFilePermissions(path, permissions);
      } catch (NoSuchFileException deleted) {
        return FileVisitResult.CONTINUE;
      } catch (IOException e) {
        failure = e;
      }
      return FileVisitResult.CONTINUE;
    }
  }
}

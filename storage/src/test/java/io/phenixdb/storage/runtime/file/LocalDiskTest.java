package io.phenixdb.storage.runtime.file;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalDiskTest {
  @TempDir private Path folder;

  /** The file system of a ZIP file stands in for that of Windows: neither opens a folder. */
  @Test
  void foldersAreNotOpenedOnWindows() throws IOException {
    try (FileSystem files =
        FileSystems.newFileSystem(folder.resolve("disk.zip"), Map.of("create", "true"))) {
      Path data = files.getPath("/data");
      LocalDisk windows = new LocalDisk("Windows Server 2025");
      windows.createFolders(data.resolve("wal"));
      windows.syncFolder(data);
      assertThrows(NoSuchFileException.class, () -> windows.syncFolder(data.resolve("absent")));
      assertThrows(
          UnsupportedOperationException.class, () -> new LocalDisk("Linux").syncFolder(data));
    }
  }
}

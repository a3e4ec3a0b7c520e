package io.phenixdb.storage.runtime.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskFailureTest {
  @TempDir Path folder;

  @Test
  void aFullDiskIsWhatTheSystemSaysOfADeviceThatIsFull() {
    Path full = Path.of("/dev/full");
    assumeTrue(Files.exists(full));
    // The word that the system puts into errors of files, with their name before it.
    IOException error = new IOException("/db/wal/1.log (" + DiskFailure.sentence(full) + ")");
    assertTrue(DiskFailure.isFull(error));
    assertEquals(SqlState.DISK_FULL, DiskFailure.of("cannot write", error).state());
  }

  @Test
  void whereNoDeviceIsFullTheSentenceIsEnglish() throws IOException {
    Path missing = folder.resolve("missing");
    assertEquals("no space left", DiskFailure.sentence(missing));
    assertFalse(Files.exists(missing));
    assertEquals("no space left", DiskFailure.sentence(Files.createFile(folder.resolve("file"))));
    assertEquals("no space left", DiskFailure.sentence(Files.createDirectory(folder.resolve("f"))));
  }

  @Test
  void whatIsWrongWithAFileIsSaid() {
    String denied =
        DiskFailure.of("cannot open it", new AccessDeniedException("/db/LOCK")).getMessage();
    assertEquals(
        "cannot open it: this process has no permission for /db/LOCK; give it to the user that runs it",
        denied);
    assertEquals(
        "cannot open it: java.io.IOException",
        DiskFailure.of("cannot open it", new IOException()).getMessage());
  }

  @Test
  void otherErrorsAreNone() {
    assertFalse(DiskFailure.isFull(new IOException("Permission denied")));
    assertFalse(DiskFailure.isFull(new IOException()));
  }
}

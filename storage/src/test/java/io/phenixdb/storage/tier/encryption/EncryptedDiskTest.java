package io.phenixdb.storage.tier.encryption;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.runtime.file.DamagedFileException;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.runtime.file.FileContent;
import io.phenixdb.storage.runtime.file.FileMapping;
import io.phenixdb.storage.runtime.file.LocalDisk;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class EncryptedDiskTest {
  private static final int CONTENT = EncryptedLayout.CONTENT_BYTES;
  private static final int[] SIZES = {
    0, 1, 100, CONTENT - 1, CONTENT, CONTENT + 1, 3 * CONTENT, 70 * CONTENT + 5
  };

  private final Random random = new Random(20);
  private final DataKeys keys = new DataKeys(List.of(DataKey.random(1)));
  private final Disk disk = new EncryptedDisk(new LocalDisk(), keys);

  @TempDir Path folder;

  private byte[] written(Path file, int size) throws IOException {
    byte[] content = new byte[size];
    random.nextBytes(content);
    try (DiskFile out = disk.create(file)) {
      for (int at = 0; at < size; ) {
        int count = Math.min(size - at, 1 + random.nextInt(2 * CONTENT));
        out.write(at, content, at, count);
        at += count;
      }
      out.force();
      assertEquals(size, out.sizeBytes());
    }
    return content;
  }

  @Test
  void everyWayOfReadingGivesWhatWasWritten() throws IOException {
    for (String name : List.of("a.seg", "MANIFEST.json", "wal/b.log")) {
      for (int size : SIZES) {
        Path file = folder.resolve(name);
        disk.createFolders(file.getParent());
        byte[] content = written(file, size);
        assertEquals(size, disk.sizeBytes(file));
        assertArrayEquals(content, disk.read(file, 0, size));
        try (FileMapping mapping = disk.map(file)) {
          assertArrayEquals(content, mapping.content().toArray(ValueLayout.JAVA_BYTE));
        }
        try (InputStream in = disk.stream(file)) {
          assertArrayEquals(content, in.readAllBytes());
        }
        try (var ranges = disk.ranges(file)) {
          readsRanges(ranges, file, content);
        }
        assertThrows(EOFException.class, () -> disk.read(file, 1, size));
      }
    }
  }

  private void readsRanges(FileContent all, Path file, byte[] content) throws IOException {
    for (int i = 0; i < 30; i++) {
      int from = random.nextInt(content.length + 1);
      int to = from + random.nextInt(content.length - from + 1);
      byte[] expected = Arrays.copyOfRange(content, from, to);
      assertArrayEquals(expected, disk.read(file, from, to - from));
      ByteBuffer range = all.range(from, to - from);
      assertEquals(ByteBuffer.wrap(expected), range);
    }
  }

  @Test
  void aChangedCutOrExchangedPlaceOfAFileIsNeverServed() throws IOException {
    Path file = folder.resolve("a.seg");
    int size = 5 * CONTENT;
    byte[] content = written(file, size);
    byte[] stored = Files.readAllBytes(file);
    for (int i = 0; i < 300; i++) {
      byte[] changed = stored.clone();
      changed[random.nextInt(stored.length)] ^= (byte) (1 << random.nextInt(8));
      Files.write(file, changed);
      refusesOrServes(file, content);
      Files.write(file, Arrays.copyOf(stored, random.nextInt(stored.length)));
      refusesOrServes(file, content);
    }
    // Two whole chunks in each other's place.
    byte[] exchanged = stored.clone();
    System.arraycopy(
        stored, 64, exchanged, 64 + EncryptedLayout.CHUNK_BYTES, EncryptedLayout.CHUNK_BYTES);
    System.arraycopy(
        stored, 64 + EncryptedLayout.CHUNK_BYTES, exchanged, 64, EncryptedLayout.CHUNK_BYTES);
    Files.write(file, exchanged);
    assertThrows(DamagedFileException.class, () -> disk.read(file, 0, 10));
    assertFalse(EncryptedFileCheck.problems(new LocalDisk(), file).isEmpty());
    // The end cut off between two chunks.
    Files.write(file, Arrays.copyOf(stored, 64 + 2 * EncryptedLayout.CHUNK_BYTES));
    assertThrows(DamagedFileException.class, () -> disk.read(file, CONTENT, 10));
    assertFalse(EncryptedFileCheck.problems(new LocalDisk(), file).isEmpty());
    Files.write(file, stored);
    assertTrue(EncryptedFileCheck.problems(new LocalDisk(), file).isEmpty());
  }

  /** A changed magic makes it a plain file of another content, which its reader finds out. */
  private void refusesOrServes(Path file, byte[] content) throws IOException {
    try {
      byte[] read = disk.read(file, 0, Math.toIntExact(disk.sizeBytes(file)));
      boolean isPlain = read.length == Files.size(file);
      assertTrue(isPlain || Arrays.equals(content, read));
    } catch (DamagedFileException e) {
      assertTrue(e.getMessage().contains("a.seg is damaged at offset"), e.getMessage());
    }
  }

  @Test
  void whatIsWrittenTwiceLooksDifferent() throws IOException {
    byte[] content = new byte[100];
    for (String name : List.of("a.seg", "b.seg")) {
      try (DiskFile out = disk.create(folder.resolve(name))) {
        out.write(0, content, 0, content.length);
      }
    }
    byte[] one = Files.readAllBytes(folder.resolve("a.seg"));
    byte[] other = Files.readAllBytes(folder.resolve("b.seg"));
    assertEquals(100 + EncryptedLayout.HEADER_BYTES + EncryptedLayout.EXTRA_BYTES, one.length);
    int equal = 0;
    for (int i = EncryptedLayout.HEADER_BYTES; i < one.length; i++) {
      equal += one[i] == other[i] ? 1 : 0;
    }
    assertTrue(equal < 20, equal + " bytes are equal");
  }
}

package io.phenixdb.storage.index.key;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares runs in files with the runs in the heap that they were written from. */
class PackedEntriesTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);

  private final Random random = new Random(SEED);

  @Test
  void everyEntryIsReadAndFound() throws IOException {
    for (int round = 0; round < 150; round++) {
      List<EncodedKey> keys = new ArrayList<>();
      for (int families = 1 + random.nextInt(12); families > 0; families--) {
        addFamily(keys);
      }
      keys.sort(EncodedKey::compare);
      HeapRun.Writer writer = new HeapRun.Writer(0, 0);
      int shape = random.nextInt(5);
      for (EncodedKey key : keys) {
        writer.add(key, number(shape, writer.count()));
      }
      HeapRun expected = writer.finish();
      assertSameEntries(expected, write(expected).shifted(7), "seed " + SEED + " round " + round);
    }
  }

  /** Adds keys that have a prefix, a number and a tail. Each of these may be empty. */
  private void addFamily(List<EncodedKey> keys) {
    byte[] prefix = bytes(random.nextInt(random.nextInt(10) == 0 ? 3000 : 24));
    int shape = random.nextInt(5);
    int numberBytes = random.nextInt(Long.BYTES + 1);
    int tailBytes = random.nextBoolean() ? 0 : random.nextInt(20);
    int count = 1 + random.nextInt(random.nextBoolean() ? 5 : 600);
    for (int i = 0; i < count; i++) {
      byte[] number = ByteBuffer.allocate(Long.BYTES).putLong(number(shape, i)).array();
      byte[] tail = bytes(random.nextInt(tailBytes + 1));
      ByteBuffer key = ByteBuffer.allocate(prefix.length + numberBytes + tail.length);
      key.put(prefix).put(number, Long.BYTES - numberBytes, numberBytes).put(tail);
      keys.add(EncodedKey.of(key.array()));
    }
  }

  private long number(int shape, int index) {
    return switch (shape) {
      case 0 -> 1000L * index;
      case 1 -> Long.MAX_VALUE - 4096L * index + 8L * random.nextInt(100);
      case 2 -> random.nextLong() >> random.nextInt(Long.SIZE);
      case 3 -> 10L * index + (index / 20 % 3 == 0 ? 5000 : 0) + index / 50;
      default -> random.nextBoolean() ? Long.MIN_VALUE : Long.MAX_VALUE >>> index % 3;
    };
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static MappedRun write(HeapRun run) throws IOException {
    return MappedRun.merge(ScratchFiles.inMemory(), List.of(run), _ -> true);
  }

  private static void assertSameEntries(KeyRun expected, KeyRun shifted, String message) {
    assertEquals(expected.entries(), shifted.entries(), message);
    assertEquals(expected.restBytes(), shifted.restBytes(), message);
    EncodedKey key = new EncodedKey();
    EncodedKey read = new EncodedKey();
    for (long entry = 0; entry < expected.entries(); entry++) {
      expected.load(entry, key);
      shifted.load(entry, read);
      assertTrue(Arrays.equals(key.padded(), read.padded()), message);
      assertEquals(key.head, shifted.head(entry), message);
      assertEquals(expected.rowId(entry) + 7, shifted.rowId(entry), message);
      assertEquals(expected.seek(key, read), shifted.seek(key, read), message);
    }
  }

  @Test
  void theKeysOfRegularSeriesTakeUnderAByteEachThoughBatchesChangePlaces() throws IOException {
    HeapRun.Writer writer = new HeapRun.Writer(0, 0);
    for (int series = 0; series < 20; series++) {
      byte[] name = bytes(17);
      name[0] = (byte) series;
      for (int point = 0; point < 1000; point++) {
        long micros = 1_767_225_600_000_000L + point * 10_000_000L;
        byte[] key = ByteBuffer.allocate(26).put(name).putLong(micros).put((byte) 0x20).array();
        writer.add(EncodedKey.of(key), 1 + series + 20L * (point % 100 < 32 ? point ^ 16 : point));
      }
    }
    MappedRun run = write(writer.finish());
    assertTrue(run.fileBytes() < run.entries(), run.fileBytes() + " bytes");
  }
}

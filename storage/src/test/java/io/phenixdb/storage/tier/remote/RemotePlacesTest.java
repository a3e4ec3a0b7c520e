package io.phenixdb.storage.tier.remote;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.RemoteOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.ForwardingDisk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.ObjectStore.Span;
import io.phenixdb.storage.tier.StoredImage;
import io.phenixdb.storage.tier.remote.HeapStores.HeapStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Objects on their way to a store and back, with crashes between any two steps. */
class RemotePlacesTest {
  private static final TierPlace TIER = new TierDefinition(7, "archive", "", null).place();
  private static final byte[] CONTENT = new byte[10_000];
  private static final List<Span> SPANS = List.of(new Span(0, 16), new Span(9_000, 1_000));

  static {
    new Random(1).nextBytes(CONTENT);
  }

  @TempDir Path folder;

  /** A disk of a process that ends at a change. */
  private static final class EndingDisk extends ForwardingDisk {
    private int changesLeft;

    EndingDisk(int changesLeft) {
      super(new LocalDisk());
      this.changesLeft = changesLeft;
    }

    private void change() throws IOException {
      if (changesLeft-- <= 0) {
        throw new IOException("the process has ended");
      }
    }

    @Override
    public DiskFile create(Path file) throws IOException {
      change();
      return super.create(file);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
      change();
      super.rename(from, to);
    }

    @Override
    public void delete(Path file) throws IOException {
      change();
      super.delete(file);
    }
  }

  private static RemotePlaces open(Disk disk, Path directory) {
    return new RemotePlaces(
        disk,
        directory.resolve("cold"),
        directory.resolve("cache"),
        RemoteOptions::defaults,
        UnaryOperator.identity());
  }

  private static long checksum() {
    CRC32C crc = new CRC32C();
    crc.update(CONTENT);
    return crc.getValue();
  }

  private static void assertWhole(RemotePlaces places, String name) {
    ByteBuffer range = places.getRange(name, 100, 9_500);
    byte[] bytes = new byte[range.remaining()];
    range.get(bytes);
    assertArrayEquals(Arrays.copyOfRange(CONTENT, 100, 9_600), bytes);
    assertEquals(CONTENT.length, places.sizeBytes(name));
  }

  private static List<String> segments(HeapStore store) {
    return store.list().stream().filter(name -> name.endsWith(".seg")).toList();
  }

  /** Stores two objects, and deletes one; returns how many changes of the disk were done. */
  private static boolean work(RemotePlaces places, String prefix) {
    try {
      for (String name : List.of("a", "b")) {
        places.put(prefix + name + ".seg", new StoredImage.InMemory(CONTENT));
        places.store(prefix + name + ".seg", checksum(), SPANS);
      }
      places.delete(prefix + "a.seg");
      places.deleteGone();
      return true;
    } catch (DatabaseException e) {
      return false;
    }
  }

  /** What an opening does: deletes what no manifest names, and goes on. */
  private static void recover(RemotePlaces places, String prefix) {
    for (String name : places.list()) {
      assertWhole(places, name);
      if (!name.equals(prefix + "b.seg")) {
        places.delete(name);
      }
    }
    places.claim();
    if (places.isWaiting(prefix + "b.seg")) {
      places.store(prefix + "b.seg", checksum(), SPANS);
    }
    places.deleteGone();
  }

  @Test
  void aCrashAtAnyChangeOfTheDiskLosesAndDoublesNothing() throws IOException {
    boolean done = false;
    for (int changes = 0; !done; changes++) {
      Path directory = Files.createDirectory(folder.resolve("disk" + changes));
      String location = "heap://disk" + changes;
      String prefix;
      try (RemotePlaces places = open(new LocalDisk(), directory)) {
        places.create(TIER, location);
        prefix = places.prefix(TIER);
      }
      try (RemotePlaces places = open(new EndingDisk(changes), directory)) {
        done = work(places, prefix);
      }
      try (RemotePlaces places = open(new LocalDisk(), directory)) {
        boolean hasSecond = places.list().contains(prefix + "b.seg");
        recover(places, prefix);
        assertEquals(hasSecond ? 1 : 0, segments(HeapStores.of(location)).size(), "at " + changes);
        assertEquals(prefix, places.prefix(TIER), "nobody else was there");
      }
      assertTrue(changes < 100, "it never ends");
    }
  }

  @Test
  void anAnswerThatIsLostAtAnyRequestLosesAndDoublesNothing() throws IOException {
    boolean done = false;
    for (int answers = 0; !done; answers++) {
      Path directory = Files.createDirectory(folder.resolve("answer" + answers));
      HeapStore store = HeapStores.of("heap://answer" + answers);
      try (RemotePlaces places = open(new LocalDisk(), directory)) {
        places.create(TIER, "heap://answer" + answers);
        String prefix = places.prefix(TIER);
        store.answersUntilLoss.set(answers);
        done = work(places, prefix);
        store.answersUntilLoss.set(-1);
        boolean hasSecond = places.list().contains(prefix + "b.seg");
        recover(places, prefix);
        assertEquals(hasSecond ? 1 : 0, segments(store).size(), "at " + answers);
        assertEquals(prefix, places.prefix(TIER), "nobody else was there");
      }
      assertTrue(answers < 100, "it never ends");
    }
  }

  @Test
  void whatIsKeptNeedsNoRequestAndIsReplacedWhenItIsDamaged() throws IOException {
    HeapStore store = HeapStores.of("heap://kept");
    String name;
    try (RemotePlaces places = open(new LocalDisk(), folder)) {
      places.create(TIER, "heap://kept");
      name = places.prefix(TIER) + "x.seg";
      places.put(name, new StoredImage.InMemory(CONTENT));
      places.store(name, checksum(), SPANS);
    }
    store.reads.set(0);
    try (RemotePlaces places = open(new LocalDisk(), folder)) {
      assertEquals(ByteBuffer.wrap(CONTENT, 9_100, 900), places.getRange(name, 9_100, 900));
      assertEquals(CONTENT.length, places.sizeBytes(name));
      assertEquals(0, store.reads.get());
    }
    Path kept = folder.resolve("cold").resolve(name + ".kept");
    byte[] bytes = Files.readAllBytes(kept);
    for (int length : new int[] {0, 10, 30, 50}) {
      Files.write(kept, Arrays.copyOf(bytes, length));
      try (RemotePlaces places = open(new LocalDisk(), folder)) {
        assertWhole(places, name);
      }
    }
    bytes[21] ^= 1;
    Files.write(kept, bytes);
    try (RemotePlaces places = open(new LocalDisk(), folder)) {
      assertWhole(places, name);
      assertTrue(places.dropCopies(name));
      assertWhole(places, name);
    }
  }

  @Test
  void whatTheStoreHasChangedIsNotTrusted() {
    try (RemotePlaces places = open(new LocalDisk(), folder)) {
      places.create(TIER, "heap://changed");
      String name = places.prefix(TIER) + "x.seg";
      places.put(name, new StoredImage.InMemory(CONTENT));
      DatabaseException e =
          assertThrows(DatabaseException.class, () -> places.store(name, checksum() + 1, SPANS));
      assertEquals(SqlState.IO_ERROR, e.state());
      assertTrue(places.isWaiting(name));
      assertWhole(places, name);
    }
  }

  @Test
  void rangesThatLieTogetherAreOneRequest() {
    assertEquals(
        List.of(new Span(0, 1_100), new Span(1 << 20, 10)),
        RemoteReader.merged(
            List.of(new Span(1_000, 100), new Span(0, 100), new Span(1 << 20, 10))));
    List<Span> far = List.of(new Span(0, 7 << 20), new Span(7 << 20, 2 << 20));
    assertEquals(far, RemoteReader.merged(far));
    assertFalse(RemoteReader.merged(List.of(new Span(5, 5))).isEmpty());
  }
}

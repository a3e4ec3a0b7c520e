package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.PureJavaCrc32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of a Raft log after a power failure. */
class TornTailTest {
  private static final int FIRST_INDEX = 10;
  private static final int SECTOR_BYTES = 512;

  @TempDir private Path folder;

  /** Entries as Ratis writes them, behind the header of a file. */
  private static byte[] log(Random random, int... lengths) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes("RaftLog1".getBytes(StandardCharsets.US_ASCII));
    for (int length : lengths) {
      byte[] content = new byte[length];
      random.nextBytes(content);
      ByteArrayOutputStream entry = new ByteArrayOutputStream();
      LogEntryProto.newBuilder()
          .setTerm(1)
          .setStateMachineLogEntry(
              StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(content)))
          .build()
          .writeDelimitedTo(entry);
      PureJavaCrc32C crc = new PureJavaCrc32C();
      crc.update(entry.toByteArray(), 0, entry.size());
      entry.writeTo(out);
      out.writeBytes(ByteBuffer.allocate(4).putInt((int) crc.getValue()).array());
    }
    return out.toByteArray();
  }

  private long sizeAfterRemoval(byte[] log, long appliedIndex) throws IOException {
    Path file =
        Files.createDirectories(folder.resolve("current")).resolve("log_inprogress_" + FIRST_INDEX);
    Files.write(file, log);
    TornTail.remove(folder, appliedIndex);
    return Files.size(file);
  }

  @Test
  void aWriteOfWhichAnySectorsAreMissingIsRemoved() throws IOException {
    for (int seed = 0; seed < 40; seed++) {
      int before = 1 + seed * 37;
      int synced = log(new Random(seed), 90, before).length;
      byte[] log = Arrays.copyOf(log(new Random(seed), 90, before, 3000, 40, 700), 16_384);
      Random random = new Random(seed);
      int lost = synced / SECTOR_BYTES + random.nextInt(5);
      for (int sector = lost; sector < log.length / SECTOR_BYTES; sector++) {
        if (sector == lost || seed % 2 == 0 || random.nextBoolean()) {
          Arrays.fill(
              log, Math.max(synced, sector * SECTOR_BYTES), (sector + 1) * SECTOR_BYTES, (byte) 0);
        }
      }
      assertEquals(synced, sizeAfterRemoval(log, FIRST_INDEX + 1), "seed " + seed);
    }
  }

  @Test
  void theZerosAfterTheLastEntryAreRemovedEvenIfAllEntriesAreApplied() throws IOException {
    byte[] entries = log(new Random(1), 900, NodeServer.MAX_ENTRY_BYTES);
    byte[] padded = Arrays.copyOf(entries, entries.length + (2 << 20));
    assertEquals(entries.length, sizeAfterRemoval(padded, FIRST_INDEX + 1));
  }

  @Test
  @Tag("long")
  void everyGroupStartsWithZerosAfterALargeEntryAndIsReadyOnlyOnceItIsOpen() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 1, 4096)) {
      nodes.openTogether(0);
      nodes.write("ALTER DATABASE ADD SHARDS 1");
      nodes.write("CREATE TABLE t (id INT PRIMARY KEY, body TEXT) DISTRIBUTED BY (id)");
      nodes.write("CREATE TABLE home (body TEXT)");
      nodes.write("INSERT INTO t VALUES (1, repeat('x', 1600000))");
      nodes.write("INSERT INTO home VALUES (repeat('x', 1600000))");
      nodes.close();
      List<Path> open =
          nodes.files(0, "").stream()
              .filter(file -> file.toString().contains("log_inprogress_"))
              .toList();
      assertEquals(2, open.size());
      for (Path file : nodes.files(0, "")) {
        String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        assertEquals("------", mode.substring(3), file.toString());
      }
      for (Path file : open) {
        Files.write(file, new byte[5 << 20], StandardOpenOption.APPEND);
      }
      nodes.openTogether(0);
      LocalNodes.waitUntil(() -> nodes.shards(0).unavailableGroup().isEmpty());
      nodes.waitForCount(0, "t, home WHERE t.body = home.body", 1);
      assertEquals(OptionalInt.empty(), nodes.shards(0).failedGroup());

      nodes.close();
      for (Path file : nodes.files(0, "")) {
        if (file.startsWith(nodes.data(0).resolve("shards")) && file.endsWith("MANIFEST.json")) {
          Files.writeString(file, "damaged");
        }
      }
      nodes.openTogether(0);
      LocalNodes.waitUntil(() -> nodes.database(0).engine().isCurrent());
      assertEquals(OptionalInt.of(1), nodes.shards(0).unavailableGroup());
      LocalNodes.waitUntil(() -> nodes.shards(0).failedGroup().equals(OptionalInt.of(1)));
    }
  }

  @Test
  void damageIsLeftForRatisToReport() throws IOException {
    byte[] whole = Arrays.copyOf(log(new Random(1), 900, 2000, 900), 8_192);
    for (int offset : new int[] {8, 9, 100, 1500}) {
      byte[] flipped = whole.clone();
      flipped[offset] ^= 0x20;
      assertEquals(whole.length, sizeAfterRemoval(flipped, -1), "valid entries follow " + offset);
    }
    byte[] hole = whole.clone();
    Arrays.fill(hole, 1024, 1536, (byte) 0);
    assertEquals(whole.length, sizeAfterRemoval(hole, FIRST_INDEX + 1), "it was applied");
  }

  @Test
  @Tag("long")
  void aClusterStartsWhoseLogsAreAllTorn() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      nodes.openTogether(0, 1, 2);
      nodes.write("CREATE TABLE t (id INT PRIMARY KEY)");
      nodes.write("INSERT INTO t VALUES (1), (2)");
      nodes.close();
      byte[] torn = Arrays.copyOfRange(log(new Random(1), 8_192), 8, 3_000);
      for (int node = 0; node < 3; node++) {
        for (Path file : nodes.files(node, "")) {
          if (file.toString().contains("log_inprogress_")) {
            Files.write(file, Arrays.copyOf(torn, 1 << 16), StandardOpenOption.APPEND);
          }
        }
      }
      nodes.openTogether(0, 1, 2);
      nodes.write("INSERT INTO t VALUES (3)");
      for (int node = 0; node < 3; node++) {
        nodes.waitForCount(node, "t", 3);
      }
    }
  }
}

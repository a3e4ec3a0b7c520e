package io.phenixdb.storage.shard.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EntryTest {
  private static final Set<SqlState> KNOWN =
      EnumSet.of(SqlState.DATA_CORRUPTED, SqlState.FEATURE_NOT_SUPPORTED);

  private record Item(LogRecord content, boolean last) {}

  private static List<Item> items(Random random) {
    List<Item> items = new ArrayList<>();
    for (int i = random.nextInt(20); i >= 0; i--) {
      byte[] payload = new byte[random.nextInt(random.nextBoolean() ? 3 : 500)];
      random.nextBytes(payload);
      items.add(
          new Item(
              new LogRecord(
                  LogRecordType.COMMIT,
                  random.nextLong(),
                  random.nextLong(),
                  random.nextLong(),
                  payload),
              random.nextBoolean()));
    }
    return items;
  }

  private static List<byte[]> entries(List<Item> items, int maxBytes, Random random) {
    List<byte[]> entries = new ArrayList<>();
    EntryWriter writer =
        new EntryWriter(
            maxBytes,
            entry -> {
              byte[] copy = new byte[entry.remaining()];
              entry.get(copy);
              entries.add(copy);
            });
    writer.begin(7);
    for (Item item : items) {
      writer.write(item.content(), item.last());
      if (random.nextInt(4) == 0) {
        writer.flush();
      }
    }
    writer.flush();
    return entries;
  }

  @Test
  void whateverIsCutIntoEntriesComesBack() {
    for (long seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      List<Item> items = items(random);
      int maxBytes = 10 + random.nextInt(300);
      EntryReader reader = new EntryReader();
      List<Item> read = new ArrayList<>();
      for (byte[] entry : entries(items, maxBytes, random)) {
        assertTrue(entry.length <= maxBytes, "seed " + seed);
        ByteBuffer in = ByteBuffer.wrap(entry);
        assertEquals(7, EntryReader.term(in));
        LogRecord next = reader.next(in);
        while (next != null) {
          read.add(new Item(next, reader.wasLast()));
          next = reader.next(in);
        }
      }
      assertTrue(reader.isEmpty(), "seed " + seed);
      assertEquals(items.size(), read.size(), "seed " + seed);
      for (int i = 0; i < items.size(); i++) {
        assertArrayEquals(items.get(i).content().payload(), read.get(i).content().payload());
        assertEquals(items.get(i).last(), read.get(i).last());
        assertEquals(items.get(i).content().transactionId(), read.get(i).content().transactionId());
      }
    }
  }

  @Test
  void damageIsAnErrorWithACode() {
    int errors = 0;
    for (long seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      EntryReader reader = new EntryReader();
      try {
        for (byte[] entry : entries(items(random), 200, random)) {
          entry[random.nextInt(Math.min(entry.length, 14))] ^= (byte) (1 << random.nextInt(8));
          ByteBuffer in = ByteBuffer.wrap(entry);
          long unused = EntryReader.term(in);
          while (reader.next(in) != null) {
            assertTrue(in.position() > 0);
          }
        }
      } catch (DatabaseException e) {
        assertTrue(KNOWN.contains(e.state()), "seed " + seed + ": " + e);
        errors++;
      }
    }
    assertTrue(errors > 100, "only " + errors);
  }
}

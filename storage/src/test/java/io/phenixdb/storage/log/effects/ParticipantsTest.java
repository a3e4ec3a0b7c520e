package io.phenixdb.storage.log.effects;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ParticipantsTest {
  private static final long SEED = 43;
  private static final CommitEffects EFFECTS =
      new CommitEffects(2, 3, 4, List.of(), List.of(), List.of());

  @Test
  void theRecordHasTheDocumentedBytes() {
    LogRecord prepare = new Participants(List.of(0, 3, 32)).toRecord(EFFECTS);
    assertEquals(LogRecordType.PREPARE, prepare.type());
    assertArrayEquals(new byte[] {3, 0, 3, 32}, prepare.payload());
  }

  @Test
  void anyPayloadIsDecodedToAscendingShardsOrRefused() {
    Random random = new Random(SEED);
    int decoded = 0;
    for (int round = 0; round < 20_000; round++) {
      byte[] payload = new byte[random.nextInt(6)];
      for (int i = 0; i < payload.length; i++) {
        payload[i] = (byte) random.nextInt(-2, i == 0 ? 5 : 40);
      }
      try {
        List<Integer> shards =
            Participants.of(new LogRecord(LogRecordType.PREPARE, 2, 3, 4, payload)).shards();
        assertEquals(
            shards.stream()
                .filter(shard -> shard >= 0 && shard <= ShardMap.MAX_SHARDS)
                .distinct()
                .sorted()
                .toList(),
            shards,
            "seed " + SEED);
        decoded++;
      } catch (DatabaseException e) {
        assertEquals(SqlState.DATA_CORRUPTED, e.state(), "seed " + SEED);
      }
    }
    assertTrue(decoded > 100, decoded + " were decoded");
  }
}

package io.phenixdb.storage.shard.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class EntryPipelineTest {
  private static final ByteBuffer ENTRY = ByteBuffer.allocate(1);

  private final List<CompletableFuture<?>> sent = new ArrayList<>();
  private final EntryPipeline pipeline =
      new EntryPipeline(_ -> {
        sent.add(new CompletableFuture<>());
        return sent.getLast();
      });

  @Test
  void nothingFollowsARefusedEntryUntilTheFailureIsReported() {
    pipeline.append(ENTRY);
    pipeline.append(ENTRY);
    sent.getFirst().complete(null);
    sent.getLast().completeExceptionally(new IOException("no leader"));
    assertThrows(CompletionException.class, () -> pipeline.append(ENTRY));
    assertEquals(2, sent.size());
    pipeline.append(ENTRY);
    assertEquals(3, sent.size());
  }
}

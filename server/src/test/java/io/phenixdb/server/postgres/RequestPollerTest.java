package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Polling costs next to nothing for a distant client, and resumes for a near one. */
class RequestPollerTest {
  private long nanos;
  private long stepNanos = 10_000;
  private final RequestPoller poller = new RequestPoller(() -> nanos += stepNanos);

  private int polled(int requests, int availableBytes) throws IOException {
    int count = 0;
    for (int i = 0; i < requests; i++) {
      boolean[] asked = {false};
      poller.poll(
          new ByteArrayInputStream(new byte[0]) {
            @Override
            public synchronized int available() {
              asked[0] = true;
              return availableBytes;
            }
          });
      count += asked[0] ? 1 : 0;
    }
    return count;
  }

  @Test
  void pollingBacksOffAndResumes() throws IOException {

    assertTrue(polled(10_000, 0) < 100);
    assertTrue(polled(256, 1) > 0);
    assertEquals(100, polled(100, 1));
  }

  @Test
  void pollingPausesAfterAYieldHasLostATimeSlice() throws IOException {
    stepNanos = 3_000_000;
    polled(1, 1);
    stepNanos = 10_000;
    assertEquals(0, polled(1_000, 1));
    nanos += 3_000_000_000L;
    assertEquals(100, polled(100, 1));
  }
}

package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

/** Polling costs next to nothing for a distant client, and resumes for a near one. */
class RequestPollerTest {
  private long nanos;
  private final RequestPoller poller = new RequestPoller(() -> nanos += 10_000);

  private int polled(int requests, InputStream wire) throws IOException {
    int count = 0;
    for (int i = 0; i < requests; i++) {
      long before = nanos;
      poller.poll(wire);
      count += nanos > before ? 1 : 0;
    }
    return count;
  }

  @Test
  void pollingBacksOffAndResumes() throws IOException {
    InputStream near = new ByteArrayInputStream(new byte[1]);
    assertTrue(polled(10_000, InputStream.nullInputStream()) < 100);
    assertTrue(polled(256, near) > 0);
    assertEquals(100, polled(100, near));
  }
}

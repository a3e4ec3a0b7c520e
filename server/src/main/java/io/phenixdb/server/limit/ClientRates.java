package io.phenixdb.server.limit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The request rates of clients by address, over all ports. Thread-safe. */
public final class ClientRates {
  private static final int MAX_CLIENTS = 10_000;

  private final LongSupplier nanoTime;
  private final Cache<String, TokenBucket> clients =
      Caffeine.newBuilder()
          .maximumSize(MAX_CLIENTS)
          .expireAfterAccess(Duration.ofMinutes(1))
          .build();

  /** Starts without clients. The clock is like {@link System#nanoTime}. */
  public ClientRates(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Counts a request; false when the client has asked too often.
   *
   * @param perSecond requests a second that a client may make, 0 for any number
   */
  public boolean take(String client, int perSecond) {
    return perSecond == 0
        || clients
            .get(client, key -> new TokenBucket(perSecond, nanoTime.getAsLong()))
            .take(perSecond, nanoTime.getAsLong());
  }

  /** Requests that a client may make: a second's worth at once, then as they grow again. */
  private static final class TokenBucket {
    private double tokens;
    private long sinceNanos;

    TokenBucket(int perSecond, long nowNanos) {
      this.tokens = perSecond;
      this.sinceNanos = nowNanos;
    }

    synchronized boolean take(int perSecond, long nowNanos) {
      tokens = Math.min(perSecond, tokens + (nowNanos - sinceNanos) * 1e-9 * perSecond);
      sinceNanos = nowNanos;
      if (tokens < 1) {
        return false;
      }
      tokens--;
      return true;
    }
  }
}

package io.phenixdb.executor.session.token;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.storage.catalog.access.TokenDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.Caches;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits the request rates of a database's tokens, and ends sessions whose tokens have expired. It
 * runs while there are such sessions. Thread-safe.
 */
public final class TokenSessions {
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Scheduler scheduler;
  private final Set<Runnable> checks = ConcurrentHashMap.newKeySet();

  /**
   * By the public key of a token. An unused bucket is full after a second, so it may be dropped.
   */
  private final Cache<String, Bucket> buckets =
      Caches.builder().expireAfterAccess(Duration.ofMinutes(1)).build();

  private boolean watching;

  /** No sessions yet. */
  public TokenSessions(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Runs the check of a session five times a second, until {@link #forget}. */
  public synchronized void watch(Runnable check) {
    checks.add(check);
    if (!watching) {
      watching = true;
      scheduler.schedule("token-sessions", PAUSE, hurried -> checkAll());
    }
  }

  /** A session has ended. */
  public void forget(Runnable check) {
    checks.remove(check);
  }

  private @Nullable Duration checkAll() {
    checks.forEach(Runnable::run);
    synchronized (this) {
      watching = !checks.isEmpty();
      return watching ? PAUSE : null;
    }
  }

  /**
   * Counts a statement against a token.
   *
   * @throws DatabaseException 53400 if it exceeds the token's rate
   */
  public void count(TokenDefinition token, long nowMillis) {
    int rate = token.limits().rate();
    if (!buckets.get(token.publicKey(), _ -> new Bucket()).take(rate, nowMillis)) {
      throw new DatabaseException(
          SqlState.CONFIGURATION_LIMIT_EXCEEDED,
          "the token allows " + rate + " statements a second; try again later");
    }
  }

  /** A leaky bucket that holds the statements of one second. */
  private static final class Bucket {
    private double level;
    private long sinceMillis;

    synchronized boolean take(int rate, long nowMillis) {
      level = Math.max(0, level - Math.max(0, nowMillis - sinceMillis) / 1000.0 * rate);
      sinceMillis = nowMillis;
      if (level + 1 > rate) {
        return false;
      }
      level++;
      return true;
    }
  }
}

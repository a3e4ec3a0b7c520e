package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the token for Vault from expiring: renews it when half of its time to live has passed.
 * {@link #renewIfDue} is called by one thread at a time.
 */
final class VaultToken {
  private static final Logger LOGGER = LoggerFactory.getLogger(VaultToken.class);

  /** The pause after a failure, and between looks at a token that cannot be renewed. */
  private static final long RETRY_SECONDS = 60;

  /** The token may be replaced in its file at any time. */
  private static final long MAX_PAUSE_SECONDS = 3_600;

  private final VaultKeys vault;
  private final LongSupplier nanoClock;
  private long dueNanos;

  /** Null while it is unknown, and for a token that does not expire. */
  private volatile @Nullable Long expiryNanos;

  VaultToken(VaultKeys vault, LongSupplier nanoClock) {
    this.vault = vault;
    this.nanoClock = nanoClock;
    this.dueNanos = nanoClock.getAsLong();
  }

  /** Renews the token if it is time to; a failure is logged. */
  void renewIfDue() {
    long now = nanoClock.getAsLong();
    if (now - dueNanos < 0) {
      return;
    }
    long pauseSeconds;
    try {
      long seconds = vault.renewToken();
      expiryNanos = seconds == 0 ? null : now + TimeUnit.SECONDS.toNanos(seconds);
      pauseSeconds = seconds == 0 ? MAX_PAUSE_SECONDS : Math.min(MAX_PAUSE_SECONDS, seconds / 2);
    } catch (DatabaseException e) {
      LOGGER.warn("the token for Vault was not renewed: {}", e.getMessage());
      if (e.state() != SqlState.IO_ERROR) {
        expiryNanos = now; // Vault has answered, and does not accept it.
      }
      double left = secondsLeft();
      pauseSeconds = left > 0 ? (long) Math.min(RETRY_SECONDS, left / 2) : RETRY_SECONDS;
    }
    dueNanos = now + TimeUnit.SECONDS.toNanos(pauseSeconds);
  }

  /** How long the token is valid; 0 when Vault refuses it, infinite when no end is known. */
  double secondsLeft() {
    Long expiry = expiryNanos;
    return expiry == null
        ? Double.POSITIVE_INFINITY
        : Math.max(0, (expiry - nanoClock.getAsLong()) / 1e9);
  }
}

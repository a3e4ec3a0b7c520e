package io.phenixdb.migration;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.migration.model.SqlConnection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** An application that writes transactions until its database refuses them. */
final class WriteLoad {
  private static final String READ_ONLY = "25006";

  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final AtomicLong acknowledged = new AtomicLong();

  /** Each transaction adds a row to {@code rental} and one to the sum of {@code film.rented}. */
  WriteLoad(String url) {
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          Random random = new Random(1);
          try (SqlConnection connection = Migrator.connect(url)) {
            while (true) {
              int film = 100 + random.nextInt(1900);
              connection.transaction(() -> {
                connection.execute("INSERT INTO rental (film_id) VALUES (?)", film);
                connection.execute("UPDATE film SET rented = rented + 1 WHERE id = ?", film);
                connection.execute("INSERT INTO visit VALUES (?)", film % 5);
              });
              acknowledged.incrementAndGet();
              LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            }
          } catch (SQLException e) {
            boolean refused = READ_ONLY.equals(e.getSQLState()) || "40001".equals(e.getSQLState());
            boolean unused = refused ? stopped.complete(null) : stopped.completeExceptionally(e);
          }
        });
  }

  void awaitMore() {
    long before = acknowledged.get();
    while (acknowledged.get() < before + 5) {
      assertFalse(stopped.isDone(), stopped::toString);
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }

  /** Waits until a write is refused, and returns the number of acknowledged transactions. */
  long awaitRefusal() {
    stopped.join();
    return acknowledged.get();
  }
}

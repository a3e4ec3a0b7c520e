package io.phenixdb.benchmarks.oltp;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.postgresql.PGConnection;
import org.postgresql.replication.PGReplicationStream;

/** A client of logical replication that counts and confirms the changed rows of all tables. */
final class SlotFollower implements AutoCloseable {
  private final Connection connection;
  private final Semaphore rows = new Semaphore(0);
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Future<?> reading;

  SlotFollower(String url) throws SQLException {
    connection =
        DriverManager.getConnection(
            url + "&replication=database&preferQueryMode=simple&assumeMinServerVersion=9.4");
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE PUBLICATION bench FOR ALL TABLES");
      statement.execute("CREATE_REPLICATION_SLOT bench LOGICAL pgoutput");
    }
    PGReplicationStream stream =
        connection
            .unwrap(PGConnection.class)
            .getReplicationAPI()
            .replicationStream()
            .logical()
            .withSlotName("bench")
            .withSlotOption("proto_version", 1)
            .withSlotOption("publication_names", "bench")
            .start();
    reading = thread.submit(() -> read(stream));
  }

  private boolean read(PGReplicationStream stream) throws SQLException {
    int changed = 0;
    while (stream.read() instanceof ByteBuffer message) {
      byte type = message.get();
      if (type == 'I' || type == 'U' || type == 'D') {
        changed++;
      } else if (type == 'C') {
        stream.setFlushedLSN(stream.getLastReceiveLSN());
        rows.release(changed);
        changed = 0;
      }
    }
    return true;
  }

  /** Waits until so many more rows have arrived. */
  void await(int count) throws InterruptedException, ExecutionException {
    while (!rows.tryAcquire(count, 1, TimeUnit.SECONDS)) {
      if (reading.isDone()) {
        throw new IllegalStateException("the stream has ended: " + reading.get());
      }
    }
  }

  @Override
  public void close() throws SQLException {
    connection.abort(Runnable::run);
    thread.close();
  }
}

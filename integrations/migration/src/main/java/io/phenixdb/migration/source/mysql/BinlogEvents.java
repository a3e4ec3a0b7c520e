package io.phenixdb.migration.source.mysql;

import com.github.shyiko.mysql.binlog.BinaryLogClient;
import com.github.shyiko.mysql.binlog.event.Event;
import com.github.shyiko.mysql.binlog.event.EventType;
import com.github.shyiko.mysql.binlog.event.deserialization.ByteArrayEventDataDeserializer;
import com.github.shyiko.mysql.binlog.event.deserialization.EventDeserializer;
import com.github.shyiko.mysql.binlog.network.SSLMode;
import com.github.shyiko.mysql.binlog.network.ServerException;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.source.ServerAddress;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The events of a binary log, received by a thread of their own into a bounded queue. Events with
 * rows stay undecoded.
 */
final class BinlogEvents implements AutoCloseable {
  private static final int DEFAULT_PORT = 3306;
  private static final int QUEUED_EVENTS = 1024;
  private static final int WAIT_MILLIS = 10;
  private static final int HEARTBEAT_MILLIS = 500;
  private static final int NET_WRITE_SECONDS = 3600;

  private final BinaryLogClient client;
  private final BlockingQueue<Event> events = new ArrayBlockingQueue<>(QUEUED_EVENTS);
  private final Thread receiver;

  /** Set once. No later event is queued, because the library would go on after a gap. */
  private volatile @Nullable SQLException failure;

  BinlogEvents(ServerAddress address, Duration timeout, String file, long offset) {
    URI server = URI.create("mysql://" + address.hosts());
    Map<String, String> properties = address.properties();
    if (server.getHost() == null) {
      throw new MigrationException("to follow the binary log, the source's URL must name one host");
    }
    client =
        new BinaryLogClient(
            server.getHost(),
            server.getPort() < 0 ? DEFAULT_PORT : server.getPort(),
            properties.getOrDefault("user", System.getProperty("user.name")),
            properties.getOrDefault("password", ""));
    // The server disconnects another replica that has the same ID.
    client.setServerId(ThreadLocalRandom.current().nextInt(1 << 24, Integer.MAX_VALUE));
    client.setBinlogFilename(file);
    client.setBinlogPosition(offset);
    client.setKeepAlive(false);
    client.setHeartbeatInterval(HEARTBEAT_MILLIS);
    client.setNetWriteTimeout(NET_WRITE_SECONDS);
    protect(MySqlLogin.of(address).tls(), server.getHost());
    client.setSocketFactory(() -> {
      Socket socket = new Socket();
      socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
      return socket;
    });
    client.setEventDeserializer(deserializer());
    client.registerEventListener(this::enqueue);
    client.registerLifecycleListener(new Failures());
    receiver = Thread.ofPlatform().daemon().name("binlog").start(this::receive);
  }

  /** The library's own verification knows only the certificates of the JVM. */
  private void protect(TlsOptions tls, String host) {
    TlsOptions.Mode mode = tls.effectiveMode();
    client.setSSLMode(
        switch (mode) {
          case DISABLED -> SSLMode.DISABLED;
          case PREFERRED -> SSLMode.PREFERRED;
          case REQUIRED -> SSLMode.REQUIRED;
          case VERIFY_CA, VERIFY_IDENTITY -> SSLMode.VERIFY_CA;
        });
    if (!mode.verifies()) {
      return;
    }
    SSLSocketFactory sockets = tls.trusted().context().getSocketFactory();
    client.setSslSocketFactory(plain -> {
      try {
        SSLSocket socket = (SSLSocket) sockets.createSocket(plain, host, plain.getPort(), true);
        if (mode == TlsOptions.Mode.VERIFY_IDENTITY) {
          SSLParameters parameters = socket.getSSLParameters();
          parameters.setEndpointIdentificationAlgorithm("HTTPS");
          socket.setSSLParameters(parameters);
        }
        return socket;
      } catch (IOException e) {
        throw new SocketException(e);
      }
    });
  }

  private static EventDeserializer deserializer() {
    EventDeserializer deserializer = new EventDeserializer();
    for (EventType type : EventType.values()) {
      if (EventType.isRowMutation(type)) {
        deserializer.setEventDataDeserializer(type, new ByteArrayEventDataDeserializer());
      }
    }
    return deserializer;
  }

  private void receive() {
    try {
      client.connect();
      fail(new IOException("the source has closed the connection"));
    } catch (IOException | RuntimeException e) {
      fail(e);
    }
  }

  private void enqueue(Event event) {
    try {
      if (failure == null) {
        events.put(event);
      }
    } catch (InterruptedException e) {
      fail(e);
    }
  }

  private synchronized void fail(Exception cause) {
    if (failure == null) {
      String state =
          cause instanceof ServerException refusal
              ? refusal.getSqlState()
              : cause instanceof IOException ? "08006" : "XX000";
      failure =
          new SQLException("reading the binary log failed: " + cause.getMessage(), state, cause);
    }
  }

  /** The next event, or null if none arrives within a few milliseconds. */
  @Nullable Event next() throws SQLException {
    SQLException failed = failure;
    try {
      Event event = events.poll(WAIT_MILLIS, TimeUnit.MILLISECONDS);
      if (event == null && failed != null) {
        throw failed;
      }
      return event;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MigrationException("interrupted", e);
    }
  }

  @Override
  public void close() {
    fail(new IOException("closed"));
    receiver.interrupt();
    try {
      client.disconnect();
    } catch (IOException e) {
      Logger.getLogger(BinlogEvents.class.getName()).log(Level.FINE, "closing failed", e);
    }
  }

  private final class Failures extends BinaryLogClient.AbstractLifecycleListener {
    @Override
    public void onCommunicationFailure(BinaryLogClient source, Exception cause) {
      fail(cause);
    }

    @Override
    public void onEventDeserializationFailure(BinaryLogClient source, Exception cause) {
      fail(new IllegalStateException("an event cannot be decoded: " + cause, cause));
    }
  }
}

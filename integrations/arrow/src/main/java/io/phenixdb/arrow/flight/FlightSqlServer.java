package io.phenixdb.arrow.flight;

import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.NettyServerBuilder;
import io.phenixdb.arrow.format.ArrowMemory;
import io.phenixdb.server.spi.FlightProvider;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.arrow.flight.FlightGrpcUtils;
import org.apache.arrow.flight.auth.ServerAuthHandler;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/** Opens the gRPC server of Flight SQL. */
public final class FlightSqlServer implements FlightProvider {
  private static final int KEEP_ALIVE_SECONDS = 15;
  private static final int CALLS_PER_CONNECTION = 256;

  /** As on the HTTP port. A token with many groups exceeds gRPC's default of 8 KB. */
  private static final int HEADER_BYTES = 64 << 10;

  private static final Duration ANSWER = Duration.ofSeconds(5);

  @Override
  public Port open(Environment server) {
    BufferAllocator allocator = ArrowMemory.allocator();
    ExecutorService threads =
        Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("phenix-flight-", 0).factory());
    Sessions sessions = new Sessions(server);
    ServerServiceDefinition service =
        FlightGrpcUtils.createFlightService(
                allocator, new SqlProducer(allocator, threads), ServerAuthHandler.NO_OP, threads)
            .bindService();
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(server.address())
            .executor(threads)
            .addService(
                ServerInterceptors.intercept(
                    CheckedFrames.in(service, () -> server.limits().get().requestBytes()),
                    new CallInterceptor(server, sessions)))
            .addTransportFilter(new Links(sessions))
            // gRPC resets the stream without a reason, so its limit lies above the one with a
            // message.
            .maxInboundMessageSize(
                Math.clamp(2 * server.limits().get().requestBytes(), 1, Integer.MAX_VALUE))
            .maxInboundMetadataSize(HEADER_BYTES)
            .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION)
            .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
    if (server.limits().get().idle().isPositive()) {
      builder.maxConnectionIdle(server.limits().get().idle().toSeconds(), TimeUnit.SECONDS);
    }
    if (server.tls() instanceof Tls tls) {
      builder.sslContext(new CurrentTls(tls));
    }
    try {
      return new Listening(builder.build().start(), sessions, threads, server);
    } catch (IOException e) {
      threads.shutdown();
      throw new DatabaseException(
          SqlState.CONNECTION_FAILURE,
          "cannot listen on "
              + server.address().getHostString()
              + ":"
              + server.address().getPort()
              + "; choose another --flight-port",
          e);
    }
  }

  /** Ends the sessions of a connection that closes. */
  private static final class Links extends ServerTransportFilter {
    private final Sessions sessions;

    Links(Sessions sessions) {
      this.sessions = sessions;
    }

    @Override
    public Attributes transportReady(Attributes attributes) {
      return attributes.toBuilder().set(CallInterceptor.LINK, new Sessions.Link()).build();
    }

    @Override
    public void transportTerminated(@Nullable Attributes attributes) {
      if (attributes != null
          && attributes.get(CallInterceptor.LINK) instanceof Sessions.Link link) {
        sessions.disconnect(link);
      }
    }
  }

  private record Listening(
      Server grpc, Sessions sessions, ExecutorService threads, Environment server) implements Port {
    @Override
    public int port() {
      return grpc.getPort();
    }

    @Override
    public int sessionCount() {
      return sessions.count();
    }

    @Override
    public void check() {
      sessions.expire();
    }

    @Override
    public void close() {
      try {
        grpc.shutdown()
            .awaitTermination(server.limits().get().drain().toMillis(), TimeUnit.MILLISECONDS);
        List<Thread> closing = sessions.end(_ -> true);
        grpc.shutdownNow().awaitTermination(ANSWER.toMillis(), TimeUnit.MILLISECONDS);
        for (Thread thread : closing) {
          thread.join(ANSWER);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } finally {
        threads.shutdown();
      }
    }
  }
}

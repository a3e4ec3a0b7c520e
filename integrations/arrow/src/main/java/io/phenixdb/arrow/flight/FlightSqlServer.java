package io.phenixdb.arrow.flight;

import io.grpc.Attributes;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.phenixdb.arrow.format.ArrowMemory;
import io.phenixdb.server.spi.FlightProvider;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.arrow.flight.FlightGrpcUtils;
import org.apache.arrow.flight.auth.ServerAuthHandler;
import org.apache.arrow.flight.impl.Flight;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/** Opens the gRPC server of Flight SQL. */
public final class FlightSqlServer implements FlightProvider {
  private static final int KEEP_ALIVE_SECONDS = 15;
  private static final int CALLS_PER_CONNECTION = 256;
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
                    checkingFrames(service), new CallInterceptor(server, sessions)))
            .addTransportFilter(new Links(sessions))
            .maxInboundMessageSize(
                Math.clamp(server.limits().get().requestBytes(), 1, Integer.MAX_VALUE))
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

  /**
   * Arrow allocates the length that a frame declares before it reads, so frames are checked first.
   */
  private static ServerServiceDefinition checkingFrames(ServerServiceDefinition service) {
    ServerServiceDefinition.Builder checked =
        ServerServiceDefinition.builder(service.getServiceDescriptor().getName());
    service.getMethods().forEach(method -> checked.addMethod(checkingFrames(method)));
    return checked.build();
  }

  private static <Q, R> ServerMethodDefinition<Q, R> checkingFrames(
      ServerMethodDefinition<Q, R> method) {
    MethodDescriptor<Q, R> old = method.getMethodDescriptor();
    if (!Set.of("DoPut", "DoExchange").contains(old.getBareMethodName())) {
      return method;
    }
    return ServerMethodDefinition.create(
        old.toBuilder(new CheckedFrames<>(old.getRequestMarshaller()), old.getResponseMarshaller())
            .build(),
        method.getServerCallHandler());
  }

  private record CheckedFrames<T>(MethodDescriptor.Marshaller<T> arrow)
      implements MethodDescriptor.Marshaller<T> {
    @Override
    public InputStream stream(T value) {
      return arrow.stream(value);
    }

    @Override
    public T parse(InputStream frame) {
      try {
        return arrow.parse(
            new ByteArrayInputStream(Flight.FlightData.parseFrom(frame).toByteArray()));
      } catch (IOException e) {
        throw Status.INVALID_ARGUMENT
            .withDescription("malformed FlightData: " + e.getMessage())
            .asRuntimeException();
      }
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

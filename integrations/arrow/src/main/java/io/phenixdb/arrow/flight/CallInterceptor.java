package io.phenixdb.arrow.flight;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.phenixdb.server.limit.RequestSlots;
import io.phenixdb.server.spi.FlightProvider;
import io.phenixdb.server.spi.SessionHeaders;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.arrow.flight.grpc.StatusUtils;
import org.jspecify.annotations.Nullable;

/** Admits each call under the server's limits, finds its session and times it. Thread-safe. */
final class CallInterceptor implements ServerInterceptor {
  static final Attributes.Key<Sessions.Link> LINK = Attributes.Key.create("phenix-link");

  private static final Context.Key<FlightSession> SESSION = Context.key("phenix-session");
  private static final Context.Key<RequestSlots.Slot> SLOT = Context.key("phenix-slot");
  private static final String COOKIE = "arrow_flight_session_id=";
  private static final String BEARER = "Bearer ";

  private final FlightProvider.Environment server;
  private final Sessions sessions;

  CallInterceptor(FlightProvider.Environment server, Sessions sessions) {
    this.server = server;
    this.sessions = sessions;
  }

  /** The session of the current call. */
  static FlightSession session() {
    return Objects.requireNonNull(SESSION.get());
  }

  /** Runs work that gives up the slot of the current call, if there is one, while it waits. */
  static <T extends @Nullable Object> T inSlot(Supplier<T> work) {
    return SLOT.get() instanceof RequestSlots.Slot slot
        ? Waiting.holding(slot, work::get)
        : work.get();
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    String method = String.valueOf(call.getMethodDescriptor().getBareMethodName());
    long start = System.nanoTime();
    whenEnded(() ->
        server
            .meters()
            .timer("phenix.flight.requests", "method", method)
            .record(System.nanoTime() - start, TimeUnit.NANOSECONDS));
    try {
      InetSocketAddress client =
          (InetSocketAddress)
              Objects.requireNonNull(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
      RequestSlots.Slot slot =
          server.admission().admit(client.getAddress().getHostAddress(), method.equals("DoAction"));
      whenEnded(slot::close);
      boolean handshake = method.equals("Handshake");
      SessionHeaders given = SessionHeaders.of(name -> headers.get(header(name)));
      Sessions.Entry entry =
          sessions.enter(
              Objects.requireNonNull(call.getAttributes().get(LINK)),
              given,
              sessionKey(headers, handshake),
              handshake);
      whenEnded(() -> sessions.leave(entry));
      return Contexts.interceptCall(
          Context.current().withValues(SESSION, entry.session, SLOT, slot),
          handshake ? new Handshake<>(call, entry.key) : call,
          headers,
          next);
    } catch (DatabaseException e) {
      call.close(StatusUtils.toGrpcStatus(FlightErrors.of(e).status()), new Metadata());
      return new ServerCall.Listener<>() {};
    }
  }

  /** gRPC cancels the context of a call however the call ends. */
  private static void whenEnded(Runnable action) {
    Context.current().addListener(_ -> action.run(), Runnable::run);
  }

  private static Metadata.Key<String> header(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  private static @Nullable String sessionKey(Metadata headers, boolean handshake) {
    String authorization = headers.get(header("authorization"));
    if (authorization != null && authorization.startsWith(BEARER + Sessions.KEY_PREFIX)) {
      return authorization.substring(BEARER.length());
    }
    String cookies = headers.get(header("cookie"));
    if (cookies == null || handshake) {
      return null;
    }
    return Arrays.stream(cookies.split(";", -1))
        .map(String::strip)
        .filter(cookie -> cookie.startsWith(COOKIE))
        .map(cookie -> cookie.substring(COOKIE.length()))
        .findFirst()
        .orElse(null);
  }

  /** Tells the client the key of its session. */
  private static final class Handshake<Q, R>
      extends ForwardingServerCall.SimpleForwardingServerCall<Q, R> {
    private final String key;
    private boolean sent;

    Handshake(ServerCall<Q, R> call, String key) {
      super(call);
      this.key = key;
    }

    @Override
    public void sendHeaders(Metadata headers) {
      sent = true;
      headers.put(header("authorization"), BEARER + key);
      headers.put(header("set-cookie"), COOKIE + key);
      super.sendHeaders(headers);
    }

    @Override
    public void close(Status status, Metadata trailers) {
      if (!sent && status.isOk()) {
        sendHeaders(new Metadata());
      }
      super.close(status, trailers);
    }
  }
}

package io.phenixdb.server.mcp;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCMessage;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCNotification;
import io.modelcontextprotocol.spec.McpServerSession;
import io.modelcontextprotocol.spec.McpServerTransport;
import io.modelcontextprotocol.spec.McpServerTransportProvider;
import io.modelcontextprotocol.spec.ProtocolVersions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The protocol over two streams, a JSON message a line. Thread-safe.
 *
 * <p>The library has such a transport, but it falls silent for good when two threads answer at
 * once, or when a line is no message, and drops the answers that are due when the input ends.
 */
final class LineTransport implements McpServerTransport, McpServerTransportProvider {
  private static final Logger LOGGER = LoggerFactory.getLogger(LineTransport.class);
  private static final int CALLS_AT_ONCE = 8;
  private static final String NO_MESSAGE =
      "{\"jsonrpc\":\"2.0\",\"id\":null,\"error\":{\"code\":-32700,"
          + "\"message\":\"the line is no JSON-RPC message; send one message a line\"}}";

  private final McpJsonMapper mapper;
  private final OutputStream out;
  private final Semaphore calls = new Semaphore(CALLS_AT_ONCE);
  private volatile @Nullable McpServerSession session;

  LineTransport(McpJsonMapper mapper, OutputStream out) {
    this.mapper = mapper;
    this.out = out;
  }

  /** Hands messages to the server until the input ends, and returns once all are answered. */
  void serve(InputStream in) throws IOException {
    BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    boolean greeted = false;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      JSONRPCMessage message = line.isBlank() ? null : read(line);
      if (message != null) {
        // Calls that come before the greeting has ended wait for its end, which may never come.
        handle(message, greeted ? 1 : 0);
        greeted |=
            message instanceof JSONRPCNotification notification
                && notification.method().equals(McpSchema.METHOD_NOTIFICATION_INITIALIZED);
      }
    }
    calls.acquireUninterruptibly(CALLS_AT_ONCE);
  }

  private @Nullable JSONRPCMessage read(String line) throws IOException {
    try {
      return McpSchema.deserializeJsonRpcMessage(mapper, line);
    } catch (IOException | RuntimeException e) {
      write(NO_MESSAGE);
      return null;
    }
  }

  private void handle(JSONRPCMessage message, int permits) {
    calls.acquireUninterruptibly(permits);
    var unused =
        Objects.requireNonNull(session)
            .handle(message)
            .doFinally(signal -> calls.release(permits))
            .subscribe(null, e -> LOGGER.warn("a call got no answer: {}", e.toString()));
  }

  private synchronized void write(String line) throws IOException {
    out.write((line + '\n').getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  @Override
  public Mono<Void> sendMessage(JSONRPCMessage message) {
    return Mono.create(sent -> {
      try {
        write(mapper.writeValueAsString(message));
        sent.success();
      } catch (IOException e) {
        sent.error(e);
      }
    });
  }

  @Override
  public <T> T unmarshalFrom(Object data, TypeRef<T> type) {
    return mapper.convertValue(data, type);
  }

  @Override
  public void setSessionFactory(McpServerSession.Factory sessions) {
    session = sessions.create(this);
  }

  @Override
  public Mono<Void> notifyClients(String method, Object parameters) {
    return Objects.requireNonNull(session).sendNotification(method, parameters);
  }

  /** Messages are the same in these versions. */
  @Override
  public List<String> protocolVersions() {
    return List.of(
        ProtocolVersions.MCP_2024_11_05,
        ProtocolVersions.MCP_2025_03_26,
        ProtocolVersions.MCP_2025_06_18,
        ProtocolVersions.MCP_2025_11_25);
  }

  /** The streams belong to the caller. */
  @Override
  public Mono<Void> closeGracefully() {
    return Mono.empty();
  }

  @Override
  public void close() {}
}

package io.phenixdb.server.mcp;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCMessage;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCNotification;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCRequest;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCResponse;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The protocol over two streams, a JSON message or a batch of them a line. Thread-safe.
 *
 * <p>The library's own transport stops answering when two threads reply at once or a line is
 * malformed, and drops pending replies at the end of the input.
 */
final class LineTransport implements McpServerTransport, McpServerTransportProvider {
  private static final Logger LOGGER = LoggerFactory.getLogger(LineTransport.class);
  private static final int CALLS_AT_ONCE = 8;
  private static final String NO_MESSAGE =
      "{\"jsonrpc\":\"2.0\",\"id\":null,\"error\":{\"code\":-32700,"
          + "\"message\":\"the line is no JSON-RPC message; send one message a line\"}}";
  private static final String INVALID_IN_BATCH =
      "{\"jsonrpc\":\"2.0\",\"id\":null,\"error\":{\"code\":-32600,"
          + "\"message\":\"a member of the batch is no JSON-RPC message\"}}";

  private final McpJsonMapper mapper;
  private final OutputStream out;
  private final Semaphore calls = new Semaphore(CALLS_AT_ONCE);
  private volatile @Nullable McpServerSession session;

  /** Whether the client has ended the greeting. Confined to the thread that reads. */
  private boolean greeted;

  LineTransport(McpJsonMapper mapper, OutputStream out) {
    this.mapper = mapper;
    this.out = out;
  }

  /** Hands messages to the server until the input ends, and returns once all are answered. */
  void serve(InputStream in) throws IOException {
    BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (line.stripLeading().startsWith("[")) {
        handleBatch(line);
      } else if (!line.isBlank()) {
        handleSingle(line);
      }
    }
    calls.acquireUninterruptibly(CALLS_AT_ONCE);
  }

  private void handleSingle(String line) throws IOException {
    JSONRPCMessage message = read(line);
    if (message == null) {
      write(NO_MESSAGE);
    } else {
      handle(message, Function.identity());
    }
  }

  /** Answers the requests of a JSON array with one array, when the last of them has ended. */
  private void handleBatch(String line) throws IOException {
    List<@Nullable JSONRPCMessage> messages = readBatch(line);
    if (messages.stream().allMatch(Objects::isNull)) {
      write(NO_MESSAGE);
      return;
    }
    BatchAnswers answers =
        new BatchAnswers((int) messages.stream().filter(Objects::nonNull).count());
    messages.stream().filter(Objects::isNull).forEach(invalid -> answers.add(INVALID_IN_BATCH));
    Mono<Void> end = Mono.fromCallable(answers::messageEnded).flatMap(this::send);
    for (JSONRPCMessage message : messages) {
      if (message != null) {
        handle(
            message,
            call ->
                call.contextWrite(context -> context.put(BatchAnswers.class, answers))
                    .doOnError(LineTransport::logUnanswered)
                    .onErrorComplete()
                    .then(end));
      }
    }
  }

  /** The members of a batch, with null for each that is no message; none if it is no JSON. */
  private List<@Nullable JSONRPCMessage> readBatch(String line) {
    List<@Nullable JSONRPCMessage> messages = new ArrayList<>();
    try {
      for (Object member : mapper.readValue(line, Object[].class)) {
        messages.add(read(mapper.writeValueAsString(member)));
      }
      return messages;
    } catch (IOException | RuntimeException e) {
      return List.of();
    }
  }

  private @Nullable JSONRPCMessage read(String json) {
    try {
      return McpSchema.deserializeJsonRpcMessage(mapper, json);
    } catch (IOException | RuntimeException e) {
      return null;
    }
  }

  private void handle(JSONRPCMessage message, Function<Mono<Void>, Mono<Void>> wrapper) {
    // Calls that come before the greeting has ended wait for its end, which may never come.
    int permits = greeted ? 1 : 0;
    calls.acquireUninterruptibly(permits);
    var unused =
        wrapper
            .apply(call(message))
            .doFinally(signal -> calls.release(permits))
            .subscribe(null, LineTransport::logUnanswered);
    greeted |=
        message instanceof JSONRPCNotification notification
            && notification.method().equals(McpSchema.METHOD_NOTIFICATION_INITIALIZED);
  }

  /** A ping is allowed before the greeting, where the library would let it wait. */
  private Mono<Void> call(JSONRPCMessage message) {
    if (message instanceof JSONRPCRequest request
        && request.method().equals(McpSchema.METHOD_PING)) {
      return sendMessage(
          new JSONRPCResponse(McpSchema.JSONRPC_VERSION, request.id(), Map.of(), null));
    }
    return Objects.requireNonNull(session).handle(message);
  }

  private static void logUnanswered(Throwable failure) {
    LOGGER.warn("a call got no answer: {}", failure.toString());
  }

  private synchronized void write(String line) throws IOException {
    out.write((line + '\n').getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  @Override
  public Mono<Void> sendMessage(JSONRPCMessage message) {
    return Mono.fromCallable(() -> mapper.writeValueAsString(message))
        .flatMap(json -> message instanceof JSONRPCResponse ? answer(json) : send(json));
  }

  /** Sends a response, or holds it back with the others of its batch. */
  private Mono<Void> answer(String json) {
    return Mono.deferContextual(context ->
        context.hasKey(BatchAnswers.class)
            ? Mono.<Void>fromRunnable(() -> context.get(BatchAnswers.class).add(json))
            : send(json));
  }

  private Mono<Void> send(String line) {
    return Mono.create(sent -> {
      try {
        write(line);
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

package io.phenixdb.server.mcp;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JSON-RPC over two streams, a message or a batch of them a line. Each request runs on a thread of
 * its own, so that the next line can cancel it.
 */
final class LineTransport {
  private static final Logger LOGGER = LoggerFactory.getLogger(LineTransport.class);
  private static final ObjectMapper MAPPER =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final int CALLS_AT_ONCE = 8;
  private static final int MAX_OPEN_CALLS = 256;
  private static final long CANCEL_AGAIN_MILLIS = 50;
  private static final JsonNode NO_ANSWER = MissingNode.getInstance();

  private final Protocol protocol;
  private final Consumer<Thread> stop;
  private final OutputStream out;
  private final Semaphore turns = new Semaphore(CALLS_AT_ONCE, true);
  private final Semaphore openCalls = new Semaphore(MAX_OPEN_CALLS);
  private final Map<JsonNode, Call> calls = new ConcurrentHashMap<>();

  /**
   * A transport that writes to a stream.
   *
   * @param stop cancels the statement that a thread is running, if there is one
   */
  LineTransport(Protocol protocol, Consumer<Thread> stop, OutputStream out) {
    this.protocol = protocol;
    this.stop = stop;
    this.out = out;
  }

  /** Answers messages until the input ends, and returns once all are answered. */
  void serve(InputStream in) throws IOException {
    BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (!line.isBlank()) {
        handleLine(parse(line));
      }
    }
    openCalls.acquireUninterruptibly(MAX_OPEN_CALLS);
  }

  private static JsonNode parse(String line) {
    try {
      return MAPPER.readTree(line);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }

  private static boolean isMessage(JsonNode json) {
    return json.path("method").isTextual() || json.has("result") || json.has("error");
  }

  private void handleLine(JsonNode json) {
    if (isMessage(json)) {
      handle(json, this::write);
    } else if (json.isArray()
        && StreamSupport.stream(json.spliterator(), false).anyMatch(LineTransport::isMessage)) {
      handleBatch(json);
    } else {
      write(
          Protocol.error(
              NullNode.getInstance(),
              Protocol.PARSE_ERROR,
              "the line is no JSON-RPC message; send one message a line"));
    }
  }

  /** Answers the requests of a JSON array with one array, when the last of them has ended. */
  private void handleBatch(JsonNode batch) {
    List<JsonNode> answers = new ArrayList<>();
    Consumer<JsonNode> collect =
        answer -> {
          synchronized (answers) {
            answers.add(answer);
            if (answers.size() == batch.size()) {
              ArrayNode all = MAPPER.createArrayNode();
              answers.stream().filter(each -> !each.isMissingNode()).forEach(all::add);
              write(all.isEmpty() ? NO_ANSWER : all);
            }
          }
        };
    for (JsonNode member : batch) {
      if (isMessage(member)) {
        handle(member, collect);
      } else {
        collect.accept(
            Protocol.error(
                NullNode.getInstance(),
                Protocol.INVALID_REQUEST,
                "a member of the batch is no JSON-RPC message"));
      }
    }
  }

  /** Calls {@code reply} once: with the response, or with {@link #NO_ANSWER}. */
  private void handle(JsonNode message, Consumer<JsonNode> reply) {
    if (message.has("method") && message.has("id")) {
      openCalls.acquireUninterruptibly();
      Call call = new Call(message, reply);
      calls.put(message.path("id"), call);
      call.thread.start();
      return;
    }
    if (message.path("method").asText().equals("notifications/cancelled")
        && calls.remove(message.at("/params/requestId")) instanceof Call call) {
      call.cancel();
    }
    reply.accept(NO_ANSWER);
  }

  /** A request in progress. A cancelled one gets no response. */
  private final class Call {
    private final Thread thread;
    private volatile boolean cancelled;

    Call(JsonNode request, Consumer<JsonNode> reply) {
      this.thread =
          Thread.ofPlatform().daemon().name("phenix-mcp").unstarted(() -> run(request, reply));
    }

    private void run(JsonNode request, Consumer<JsonNode> reply) {
      turns.acquireUninterruptibly();
      try {
        JsonNode response = cancelled ? NO_ANSWER : protocol.respond(request);
        reply.accept(cancelled ? NO_ANSWER : response);
      } finally {
        calls.remove(request.path("id"), this);
        turns.release();
        openCalls.release();
      }
    }

    /** Repeats until the call has ended, because its statement may not have started yet. */
    void cancel() {
      cancelled = true;
      if (thread.isAlive()) {
        CompletableFuture.delayedExecutor(CANCEL_AGAIN_MILLIS, TimeUnit.MILLISECONDS)
            .execute(() -> {
              stop.accept(thread);
              cancel();
            });
      }
    }
  }

  private synchronized void write(JsonNode message) {
    if (message.isMissingNode()) {
      return;
    }
    try {
      out.write((message + "\n").getBytes(StandardCharsets.UTF_8));
      out.flush();
    } catch (IOException e) {
      LOGGER.warn("a call got no answer: {}", e.toString());
    }
  }
}

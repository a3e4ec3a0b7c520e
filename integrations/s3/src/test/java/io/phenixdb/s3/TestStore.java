package io.phenixdb.s3;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.phenixdb.storage.engine.RemoteOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/**
 * An object store behind a door that can be made to misbehave. On loopback; takes the credentials
 * that it gives to this JVM, so that nobody looks for others.
 */
final class TestStore implements AutoCloseable {
  static final String KEY = "test-key";
  static final String SECRET = "test-secret";

  /** Headers that each connection has of its own. */
  private static final Set<String> OWN =
      Set.of("connection", "content-length", "expect", "upgrade");

  private final ServedStore store;
  private final HttpServer door;
  private final HttpClient client = HttpClient.newHttpClient();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final ConcurrentHashMap<String, HttpResponse<byte[]>> lists = new ConcurrentHashMap<>();
  private volatile Fault fault = Fault.NONE;
  private volatile Predicate<String> hit = request -> false;

  /** What the door does to requests. */
  enum Fault {
    NONE,
    /** No answer, and nothing was done. */
    AWAY,
    /** 503 SlowDown. */
    BUSY,
    /** What was asked is done, but nobody hears of it. */
    LOST_ANSWER,
    /** 403 ExpiredToken. */
    EXPIRED,
    /** Lists are those of the first time. */
    OLD_LIST,
    /** Nothing comes until the fault ends. */
    HANGS
  }

  static {
    System.setProperty("jdk.httpclient.allowRestrictedHeaders", "host");
    useCredentials();
  }

  /** Gives this JVM its credentials. */
  static void useCredentials() {
    System.setProperty("aws.accessKeyId", KEY);
    System.setProperty("aws.secretAccessKey", SECRET);
    System.setProperty("aws.disableEc2Metadata", "true");
  }

  private TestStore(ServedStore store) throws IOException {
    this.store = store;
    door = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    door.createContext("/", this::serve);
    door.setExecutor(threads);
    door.start();
  }

  /** Opens the door to a store, which is closed with it, and makes a bucket {@code rows}. */
  static TestStore start(ServedStore store) throws Exception {
    TestStore started = new TestStore(store);
    try {
      started.createBucket("rows");
      return started;
    } catch (RuntimeException e) {
      started.close();
      throw e;
    }
  }

  /** The address for clients. */
  String endpoint() {
    return "http://127.0.0.1:" + door.getAddress().getPort();
  }

  /** Options that lead here. */
  RemoteOptions options() {
    return RemoteOptions.defaults().withEndpoint(endpoint()).withTimeoutSeconds(10);
  }

  /** Makes a bucket. */
  void createBucket(String name) {
    S3Clients.open(options()).createBucket(create -> create.bucket(name));
  }

  /** From now on some requests go wrong; they are told as {@code METHOD /bucket/key?query}. */
  void fail(Fault how, Predicate<String> which) {
    hit = which;
    fault = how;
  }

  /** From now on all requests go wrong, or none. */
  void fail(Fault how) {
    fail(how, request -> true);
  }

  /** What was asked since the last call. */
  List<String> takeRequests() {
    List<String> taken = List.copyOf(requests);
    requests.clear();
    return taken;
  }

  private void serve(HttpExchange exchange) throws IOException {
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    requests.add(request);
    Fault now = hit.test(request) ? fault : Fault.NONE;
    try (exchange) {
      switch (now) {
        case NONE, OLD_LIST -> answer(exchange, forward(exchange, now));
        case LOST_ANSWER -> forward(exchange, now);
        case BUSY -> refuse(exchange, 503, "SlowDown");
        case EXPIRED -> refuse(exchange, 403, "ExpiredToken");
        case AWAY -> {}
        case HANGS -> hang();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void hang() throws InterruptedException {
    while (fault == Fault.HANGS) {
      wait(10);
    }
  }

  private HttpResponse<byte[]> forward(HttpExchange exchange, Fault now)
      throws IOException, InterruptedException {
    URI uri = exchange.getRequestURI();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + store.port() + uri))
            .method(
                exchange.getRequestMethod(),
                BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
    exchange
        .getRequestHeaders()
        .forEach((name, values) -> {
          if (!OWN.contains(name.toLowerCase(java.util.Locale.ROOT))) {
            values.forEach(value -> request.header(name, value));
          }
        });
    HttpResponse<byte[]> answer = client.send(request.build(), BodyHandlers.ofByteArray());
    if (String.valueOf(uri.getQuery()).contains("list-type")) {
      HttpResponse<byte[]> first = lists.putIfAbsent(uri.toString(), answer);
      return now == Fault.OLD_LIST && first != null ? first : answer;
    }
    return answer;
  }

  private static void answer(HttpExchange exchange, HttpResponse<byte[]> answer)
      throws IOException {
    answer
        .headers()
        .map()
        .forEach((name, values) -> {
          if (!name.equals("transfer-encoding") && !name.equals("content-length")) {
            exchange.getResponseHeaders().put(name, values);
          }
        });
    boolean isHead = exchange.getRequestMethod().equals("HEAD");
    if (isHead) {
      answer
          .headers()
          .firstValue("content-length")
          .ifPresent(length -> exchange.getResponseHeaders().set("Content-Length", length));
    }
    byte[] body = answer.body();
    exchange.sendResponseHeaders(
        answer.statusCode(), isHead || body.length == 0 ? -1 : body.length);
    if (!isHead && body.length > 0) {
      exchange.getResponseBody().write(body);
    }
  }

  private static void refuse(HttpExchange exchange, int status, String code) throws IOException {
    exchange.getRequestBody().readAllBytes();
    byte[] body =
        ("<?xml version=\"1.0\"?><Error><Code>" + code + "</Code><Message>no</Message></Error>")
            .getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() throws Exception {
    fail(Fault.NONE);
    door.stop(0);
    threads.shutdownNow();
    client.close();
    store.close();
  }
}

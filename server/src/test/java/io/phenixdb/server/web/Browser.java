package io.phenixdb.server.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.server.launch.InstalledProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A headless Chromium that a test drives over the DevTools protocol. It has a new profile, talks to
 * nobody but the pages it is given, and ends with {@link #close}.
 */
public final class Browser implements AutoCloseable {
  private static final List<String> NAMES =
      List.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable");
  private static final String LISTENING = "DevTools listening on ws://";
  private static final int ANSWER_SECONDS = 60;

  private final ObjectMapper mapper = new ObjectMapper();
  private final HttpClient client = HttpClient.newHttpClient();
  private final Map<Integer, CompletableFuture<JsonNode>> calls = new ConcurrentHashMap<>();
  private final AtomicInteger lastCall = new AtomicInteger();
  private final List<String> problems = new ArrayList<>();

  /** Null for a further tab. */
  private final @Nullable Process process;

  private final String address;
  private final WebSocket socket;

  /** The browser's program on the PATH, or none. */
  public static Optional<Path> find() {
    return InstalledProgram.find(NAMES);
  }

  /** Starts a browser with an empty page. */
  public Browser(Path program, Path profile) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--disable-sync",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "about:blank"));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox"); // Chromium starts for root in no other way.
    }
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    address = address(process.inputReader(StandardCharsets.UTF_8));
    HttpRequest list = HttpRequest.newBuilder(URI.create("http://" + address + "/json")).build();
    JsonNode targets =
        mapper.readTree(client.send(list, HttpResponse.BodyHandlers.ofString()).body());
    String page = "";
    for (JsonNode target : targets) {
      if (target.path("type").asText().equals("page")) {
        page = target.path("webSocketDebuggerUrl").asText();
      }
    }
    socket = connect(page);
    listen();
  }

  private Browser(String address, String tab) throws Exception {
    this.process = null;
    this.address = address;
    this.socket = connect("ws://" + address + "/devtools/page/" + tab);
    listen();
  }

  private WebSocket connect(String page) {
    return client.newWebSocketBuilder().buildAsync(URI.create(page), new Answers()).join();
  }

  private void listen() throws Exception {
    call("Page.enable", Map.of());
    call("Runtime.enable", Map.of());
    call("Log.enable", Map.of());
  }

  /** Opens another tab in front, which shares cookies and storage with this one. */
  public Browser newTab() throws Exception {
    JsonNode tab = call("Target.createTarget", Map.of("url", "about:blank"));
    return new Browser(address, tab.path("targetId").asText());
  }

  /** Makes this tab the one that is shown. */
  public void toFront() throws Exception {
    call("Page.bringToFront", Map.of());
  }

  private static String address(BufferedReader output) throws IOException {
    StringBuilder told = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      told.append(line).append('\n');
      if (line.startsWith(LISTENING)) {
        Thread.ofVirtual().start(() -> drain(output));
        return line.substring(LISTENING.length()).replaceFirst("/.*", "");
      }
    }
    throw new IOException("the browser ended: " + told);
  }

  /** Reads on, or the browser would stop at a full pipe. */
  private static void drain(BufferedReader output) {
    try {
      while (output.readLine() != null) {}
    } catch (IOException e) {
      // The browser has ended.
      return;
    }
  }

  /** Collects messages: answers to calls, and what goes wrong in the page. */
  private final class Answers implements WebSocket.Listener {
    private final StringBuilder parts = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
      parts.append(data);
      if (last) {
        take(parts.toString());
        parts.setLength(0);
      }
      from.request(1);
      return CompletableFuture.completedStage(null);
    }

    private void take(String text) {
      try {
        JsonNode message = mapper.readTree(text);
        CompletableFuture<JsonNode> call = calls.remove(message.path("id").asInt());
        if (call != null) {
          call.complete(message);
        } else if (message.path("method").asText().equals("Runtime.exceptionThrown")
            || (message.path("method").asText().equals("Log.entryAdded")
                && message.at("/params/entry/level").asText().equals("error"))) {
          synchronized (problems) {
            problems.add(message.path("params").toString());
          }
        }
      } catch (IOException e) {
        throw new IllegalStateException("the browser sent no JSON: " + text, e);
      }
    }
  }

  /** Errors of scripts and what the page's security policy has blocked, since the last call. */
  public List<String> forgetProblems() {
    synchronized (problems) {
      List<String> told = List.copyOf(problems);
      problems.clear();
      return told;
    }
  }

  /** Calls a method of the DevTools protocol. */
  public JsonNode call(String method, Map<String, ?> parameters) throws Exception {
    int id = lastCall.incrementAndGet();
    CompletableFuture<JsonNode> answer = new CompletableFuture<>();
    calls.put(id, answer);
    String message =
        mapper.writeValueAsString(Map.of("id", id, "method", method, "params", parameters));
    socket.sendText(message, true).join();
    JsonNode received = answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
    if (received.has("error")) {
      throw new IllegalStateException(method + ": " + received.path("error"));
    }
    return received.path("result");
  }

  /** Sets the size of the window, and whether the system's colours are dark. */
  public void look(int width, int height, boolean dark) throws Exception {
    call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    call(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
  }

  /** Opens a page. */
  public void open(String url) throws Exception {
    call("Page.navigate", Map.of("url", url));
  }

  /** The value of a JavaScript expression; promises are awaited. */
  public JsonNode evaluate(String expression) throws Exception {
    JsonNode result =
        call(
            "Runtime.evaluate",
            Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
    if (result.has("exceptionDetails")) {
      throw new IllegalStateException(expression + ": " + result.path("exceptionDetails"));
    }
    return result.path("result").path("value");
  }

  /** Returns once an expression is true, which the page checks at each frame. */
  public void await(String condition) throws Exception {
    String wait =
        """
        new Promise((found, failed) => {
          const until = performance.now() + %d;
          const look = () => {
            let holds = false;
            try { holds = Boolean(%s); } catch (e) { /* not there yet */ }
            if (holds) { found(true); }
            else if (performance.now() > until) { failed(new Error(document.body.innerText)); }
            else { setTimeout(look, 20); }
          };
          look();
        })\
        """
            .formatted((ANSWER_SECONDS - 10) * 1000, condition);
    while (true) {
      try {
        evaluate(wait);
        return;
      } catch (IllegalStateException e) {
        if (!String.valueOf(e.getMessage()).contains("context was destroyed")
            && !String.valueOf(e.getMessage()).contains("navigated or closed")) {
          throw e;
        }
      }
    }
  }

  /** Types text where the cursor is. */
  public void type(String text) throws Exception {
    call("Input.insertText", Map.of("text", text));
  }

  /**
   * Presses and releases a key.
   *
   * @param modifiers sum of 1 for Alt, 2 for Ctrl, 4 for Meta, 8 for Shift
   */
  public void press(String key, int code, int modifiers) throws Exception {
    for (String type : List.of("rawKeyDown", "keyUp")) {
      call(
          "Input.dispatchKeyEvent",
          Map.of(
              "type", type,
              "key", key,
              "code", key,
              "windowsVirtualKeyCode", code,
              "modifiers", modifiers));
    }
  }

  /** The page as a PNG. */
  public byte[] screenshot() throws Exception {
    return Base64.getDecoder()
        .decode(call("Page.captureScreenshot", Map.of("format", "png")).path("data").asText());
  }

  @Override
  public void close() {
    if (process == null) {
      socket.sendText("{\"id\": 0, \"method\": \"Page.close\"}", true).join();
    }
    socket.abort();
    client.close();
    if (process != null) {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
      process.onExit().join();
    }
  }
}

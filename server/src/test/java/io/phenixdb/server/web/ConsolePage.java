package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.server.http.PhenixServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The console in a tab of a browser, operated as a user does. Screenshots go to {@code target}. */
record ConsolePage(Browser browser) {
  static final int ENTER = 13;
  static final int CTRL = 2;

  private static final Path SCREENSHOTS = Path.of("target", "screenshots");
  private static final String EDITOR = "ace.edit(document.querySelector('.editor'))";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A value as JavaScript text. */
  static String literal(Object value) {
    return JSON.valueToTree(value).toString();
  }

  /** Opens an address, and waits for the console or the login form. */
  void open(String url) throws Exception {
    leave();
    browser.open(url);
    awaitPage();
  }

  void open(PhenixServer server) throws Exception {
    open(server.httpUrl());
  }

  /** Goes to an empty page, even from an open transaction. */
  void leave() throws Exception {
    browser.evaluate("window.onbeforeunload = null");
    browser.open("about:blank");
    browser.await("location.href === 'about:blank'");
  }

  private void awaitPage() throws Exception {
    browser.await(
        "!window.isOld && (document.querySelector('.login-page') || (document.querySelector('.databases select') && document.querySelector('.schema-list > *')))");
  }

  /** Does something that loads the page again, and waits for the new one. */
  void reloadBy(Step step) throws Exception {
    browser.evaluate("window.isOld = true");
    step.take();
    awaitPage();
  }

  /** Something that a user does. */
  @FunctionalInterface
  interface Step {
    void take() throws Exception;
  }

  void logIn(String user, String password) throws Exception {
    reloadBy(() -> submitLogin(user, password));
  }

  void submitLogin(String user, String password) throws Exception {
    fill("[name=user]", user);
    fill("[name=password]", password);
    click("Log in");
  }

  /** Gives a field or a list a value. */
  void fill(String selector, String value) throws Exception {
    browser.await(find(selector));
    browser.evaluate(
        "(field => (field.value = %s, field.dispatchEvent(new Event('change'))))(%s)"
            .formatted(literal(value), find(selector)));
  }

  /** Replaces the editor's text. */
  void write(String sql) throws Exception {
    browser.evaluate("(%1$s.focus(), %1$s.setValue('', 1), 1)".formatted(EDITOR));
    browser.type(sql);
    browser.await(EDITOR + ".getValue() === " + literal(sql));
  }

  String editorText() throws Exception {
    return browser.evaluate(EDITOR + ".getValue()").asText();
  }

  void awaitEditorText(String text) throws Exception {
    browser.await(EDITOR + ".getValue() === " + literal(text));
  }

  /** The text that the editor marks as wrong. */
  String marked() throws Exception {
    await(".ace_marker-layer .wrong");
    return browser
        .evaluate(
            "(({session}) => session.getTextRange(Object.values(session.getMarkers()).find(one => one.clazz === 'wrong').range))(%s)"
                .formatted(EDITOR))
        .asText();
  }

  /** Starts the statement at the end of a text with Ctrl-Enter. */
  void start(String sql) throws Exception {
    write(sql);
    browser.press("Enter", ENTER, CTRL);
  }

  /** Runs all statements of a text, and returns what the results say. */
  String run(String script) throws Exception {
    write(script);
    click("Run all");
    return results();
  }

  /** What the results say once nothing runs. */
  String results() throws Exception {
    await(".results:not([aria-busy]) > *");
    return text(".results");
  }

  /** The cells of the first row that the grid has drawn. */
  List<String> firstRow() throws Exception {
    await(".grid-row");
    return texts(".grid-row:first-child .cell");
  }

  /** Presses the last button or link of a name, which is that of a dialog if one is open. */
  void click(String name) throws Exception {
    String control =
        "[...document.querySelectorAll('button:enabled, .top a')].findLast(one => one.textContent === %s)"
            .formatted(literal(name));
    browser.await(control);
    browser.evaluate(control + ".click()");
  }

  void clickOn(String selector) throws Exception {
    await(selector);
    browser.evaluate(find(selector) + ".click()");
  }

  /** Clicks twice with the mouse, near the left end of an element. */
  void doubleClickOn(String selector) throws Exception {
    JsonNode box = browser.evaluate(find(selector) + ".getBoundingClientRect().toJSON()");
    for (int clicks = 1; clicks <= 2; clicks++) {
      for (String type : List.of("mousePressed", "mouseReleased")) {
        browser.call(
            "Input.dispatchMouseEvent",
            Map.of(
                "type",
                type,
                "x",
                box.path("x").asInt() + 9,
                "y",
                box.path("y").asInt() + 9,
                "button",
                "left",
                "clickCount",
                clicks));
      }
    }
  }

  private static String find(String selector) {
    return "document.querySelector(" + literal(selector) + ")";
  }

  void await(String selector) throws Exception {
    browser.await(find(selector));
  }

  /** Waits until an element has a text, and returns all of its text. */
  String awaitText(String selector, String part) throws Exception {
    browser.await(find(selector) + ".textContent.includes(" + literal(part) + ")");
    return text(selector);
  }

  String text(String selector) throws Exception {
    await(selector);
    return browser.evaluate(find(selector) + ".textContent").asText();
  }

  List<String> texts(String selector) throws Exception {
    List<String> texts = new ArrayList<>();
    browser
        .evaluate(
            "[...document.querySelectorAll(%s)].map(one => one.textContent)"
                .formatted(literal(selector)))
        .forEach(text -> texts.add(text.asText()));
    return texts;
  }

  /** Saves the first result; returns the file's text, or what the page says if it saves none. */
  String download(String format) throws Exception {
    browser.evaluate(
        """
        window.saved = null;
        URL.createObjectURL = blob => (window.saved = blob, '#');
        HTMLAnchorElement.prototype.click = () => {};
        document.querySelector('.tab-bar .status').textContent = '';
        document.querySelector('[title="Save all rows as %s"]').click();\
        """
            .formatted(format));
    browser.await(
        "document.querySelector('.tab-bar .danger').disabled && document.querySelector('.tab-bar .status').textContent");
    return browser
        .evaluate("window.saved?.text() ?? document.querySelector('.tab-bar .status').textContent")
        .asText();
  }

  /** What the network does to a request, as JavaScript in which {@code send()} delivers it. */
  enum Loss {
    REQUEST("Promise.reject(new TypeError())"),
    ANSWER("send().then(() => Promise.reject(new TypeError()))"),
    DUPLICATE("send().then(send)"),
    /** A proxy ends the response early, as if it were complete. */
    END("send().then(async whole => new Response((await whole.blob()).slice(0, 99), whole))");

    private final String script;

    Loss(String script) {
      this.script = script;
    }
  }

  /** Damages the next requests of a call. */
  void lose(String call, int times, Loss loss) throws Exception {
    browser.evaluate(
        """
        ((real, left) => window.fetch = (url, options) => {
          const send = () => real(url, options);
          return url.split('?')[0] === 'api/%s' && left-- > 0 ? %s : send();
        })(window.fetch, %d), 1\
        """
            .formatted(call, loss.script, times));
  }

  /** The errors of the page's scripts. Chromium also reports each failed request, which is none. */
  List<String> scriptErrors() {
    return browser.forgetProblems().stream()
        .filter(problem -> !problem.contains("\"source\":\"network\""))
        .toList();
  }

  void keep(String name) throws Exception {
    Files.write(Files.createDirectories(SCREENSHOTS).resolve(name + ".png"), browser.screenshot());
  }

  /**
   * Keeps pictures in both colours and widths, and requires that nothing extends beyond the window
   * but inside of an element that scrolls.
   */
  void keepAllLooks(String name) throws Exception {
    for (int width : List.of(800, 1280)) {
      for (boolean dark : List.of(true, false)) {
        browser.look(width, 800, dark);
        browser.evaluate(
            """
            (async () => {
              const frames = () => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
              await frames();
              await Promise.allSettled(document.getAnimations().filter(one => one instanceof CSSTransition).map(one => one.finished));
              await frames();
            })()\
            """);
        keep(name + "-" + width + (dark ? "-dark" : "-light"));
        String cut =
            """
            [...document.querySelectorAll('.top *, .toolbar *, .tab-bar *, .drawing-bar *, .panel, .profile td, .error, dialog')]
              .filter(one => one.getBoundingClientRect().right > innerWidth + 1).map(one => one.outerHTML.slice(0, 99)).join()\
            """;
        assertEquals("", browser.evaluate(cut).asText(), name + " at " + width);
      }
    }
  }
}

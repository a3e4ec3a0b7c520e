package io.phenixdb.tools.worker;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Turns JUnit's results into events. A class whose set-up fails or is skipped counts as a test. */
final class EventListener implements TestExecutionListener {
  private final Consumer<Event> events;
  private long startNanos;

  EventListener(Consumer<Event> events) {
    this.events = events;
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    startNanos = System.nanoTime();
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    events.accept(new Event(Event.Kind.SKIPPED, name(test), reason));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    switch (result.getStatus()) {
      case SUCCESSFUL -> {
        if (test.isTest()) {
          long millis = (System.nanoTime() - startNanos) / 1_000_000;
          events.accept(new Event(Event.Kind.PASSED, name(test), millis + " ms"));
        }
      }
      case ABORTED ->
          executionSkipped(test, result.getThrowable().map(Throwable::getMessage).orElse(""));
      case FAILED -> {
        StringWriter trace = new StringWriter();
        result.getThrowable().ifPresent(failure -> failure.printStackTrace(new PrintWriter(trace)));
        events.accept(new Event(Event.Kind.FAILED, name(test), trace.toString()));
      }
    }
  }

  /** The name of the method that declares a test, or empty. */
  static String methodName(Optional<TestSource> source) {
    return source.orElse(null) instanceof MethodSource method ? method.getMethodName() : "";
  }

  /** The method, followed by the name of the case if it has several. */
  private static String name(TestIdentifier test) {
    String method = methodName(test.getSource());
    return test.getDisplayName().startsWith(method + "(")
        ? method
        : method + " " + test.getDisplayName();
  }
}

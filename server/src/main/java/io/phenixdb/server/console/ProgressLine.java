package io.phenixdb.server.console;

import io.phenixdb.jdbc.WatchedStatement;
import io.phenixdb.jdbc.spi.RowProgress;
import java.io.IOException;
import java.io.Writer;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * A terminal line with the progress of a statement that has run for a second: rows done, their
 * share, and time. All other output goes through this writer, which erases the line until the next
 * statement. Thread-safe.
 */
final class ProgressLine extends Writer {
  private static final long PERIOD_MILLIS = 250;
  private static final long PATIENCE_NANOS = 1_000_000_000;
  private static final String ERASE = "\r\033[K";

  private final Terminal terminal;
  private final ScheduledExecutorService clock;

  private volatile Supplier<@Nullable Statement> running = () -> null;

  // Of the clock's thread.
  private @Nullable Statement watched;
  private long startNanos;

  // Guarded by the lock of the writer.
  private boolean shown;
  private @Nullable Statement silent;

  /** A line that nothing is shown on yet. */
  ProgressLine(Terminal terminal) {
    this.terminal = terminal;
    this.clock =
        Executors.newSingleThreadScheduledExecutor(
            task -> Thread.ofPlatform().daemon().name("phenix-console-clock").unstarted(task));
  }

  /** Shows what a console runs from now on, where the terminal can take a line back. */
  void follow(Console console) {
    running = console::running;
    if (!terminal.getType().startsWith(Terminal.TYPE_DUMB)) {
      clock.scheduleWithFixedDelay(this::look, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void look() {
    Statement statement = running.get();
    if (statement != watched) {
      watched = statement;
      startNanos = System.nanoTime();
    }
    long nanos = System.nanoTime() - startNanos;
    if (statement != null && nanos >= PATIENCE_NANOS) {
      show(statement, text(progressOf(statement), nanos / 1_000_000_000));
    }
  }

  private static RowProgress progressOf(Statement statement) {
    try {
      return statement.unwrap(WatchedStatement.class).progress();
    } catch (SQLException e) {
      // An older server, or the statement has just ended: the time alone is known.
      return RowProgress.UNKNOWN;
    }
  }

  /** What is shown of a statement. */
  static String text(RowProgress progress, long seconds) {
    String time = seconds < 60 ? seconds + " s" : seconds / 60 + " min " + seconds % 60 + " s";
    if (progress.total() > 0) {
      return String.format(
          Locale.ROOT,
          "%d %%, %,d of %,d rows, %s; Ctrl-C cancels",
          100 * progress.done() / progress.total(),
          progress.done(),
          progress.total(),
          time);
    }
    return progress.done() > 0
        ? String.format(Locale.ROOT, "%,d rows, %s; Ctrl-C cancels", progress.done(), time)
        : "running, " + time + "; Ctrl-C cancels";
  }

  private void show(Statement statement, String text) {
    synchronized (lock) {
      if (silent == statement || running.get() != statement) {
        return;
      }
      int width = terminal.getWidth() > 1 ? terminal.getWidth() - 1 : text.length();
      terminal.writer().print(ERASE + text.substring(0, Math.min(width, text.length())));
      terminal.flush();
      shown = true;
    }
  }

  /** Nothing more is shown of the statement that runs: its result comes. */
  private void clear() {
    silent = running.get();
    if (shown) {
      shown = false;
      terminal.writer().print(ERASE);
    }
  }

  @Override
  public void write(char[] text, int start, int count) {
    synchronized (lock) {
      clear();
      terminal.writer().write(text, start, count);
    }
  }

  /** Another program may write next. */
  @Override
  public void flush() {
    synchronized (lock) {
      clear();
      terminal.flush();
    }
  }

  @Override
  public void close() throws IOException {
    clock.shutdownNow();
    flush();
  }
}

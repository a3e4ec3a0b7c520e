package io.phenixdb.server.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Shows a text of more lines than the screen has in a program that scrolls: the one that {@code
 * PAGER} names, or {@code less}. A shorter text, and all where there is no such program, goes to
 * the terminal. Confined to a thread.
 */
final class PagedOutput extends Writer {
  private final PrintWriter terminal;
  private final int lines;
  private final String command;
  private final StringBuilder held = new StringBuilder();
  private int seen;
  private boolean decided;
  private @Nullable Process pager;
  private @Nullable Writer target;

  /** Output for a screen with this many lines. */
  PagedOutput(PrintWriter terminal, int lines, String command) {
    this.terminal = terminal;
    this.lines = lines;
    this.command = command;
  }

  /** The program of this environment; empty for none. */
  static String command(@Nullable String chosen) {
    if (chosen == null || chosen.isBlank()) {
      return "less -SRFX";
    }
    return chosen.equals("cat") ? "" : chosen;
  }

  @Override
  public void write(char[] text, int start, int count) throws IOException {
    if (!decided) {
      held.append(text, start, count);
      for (int i = start; i < start + count; i++) {
        seen += text[i] == '\n' ? 1 : 0;
      }
      if (seen >= lines) {
        decide();
      }
      return;
    }
    if (target != null) {
      target.write(text, start, count);
    }
  }

  private void decide() throws IOException {
    decided = true;
    target = terminal;
    if (seen >= lines && !command.isEmpty()) {
      terminal.flush();
      try {
        requirePager();
        Process started =
            new ProcessBuilder("sh", "-c", command)
                .redirectOutput(Redirect.INHERIT)
                .redirectError(Redirect.INHERIT)
                .start();
        pager = started;
        target = started.outputWriter(StandardCharsets.UTF_8);
      } catch (IOException e) {
        // Without a shell or the program the text scrolls by.
        target = terminal;
      }
    }
    target.write(held.toString());
    held.setLength(0);
  }

  /** A shell without the program would swallow the text. */
  private void requirePager() throws IOException {
    String program = command.strip().split("\\s", 2)[0];
    Process search =
        new ProcessBuilder("sh", "-c", "command -v \"$0\"", program)
            .redirectOutput(Redirect.DISCARD)
            .start();
    try {
      if (search.waitFor() != 0) {
        throw new IOException("there is no program " + program);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void flush() throws IOException {
    if (target != null) {
      target.flush();
    }
  }

  /** Waits until the reader has left the pager. */
  @Override
  public void close() throws IOException {
    if (!decided) {
      decide();
    }
    Process started = pager;
    if (started == null || target == null) {
      terminal.flush();
      return;
    }
    try {
      target.close();
    } catch (IOException e) {
      // He left before the end.
      target = null;
    }
    try {
      int unused = started.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

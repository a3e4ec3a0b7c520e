package io.phenixdb.server.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs scripts on a console, statement by statement. Confined to one thread. */
final class ScriptRunner {
  private final Console console;
  private final PrintWriter err;
  private final boolean goOn;
  private @Nullable DumpLoader dumps;

  /**
   * A runner.
   *
   * @param goOn whether a statement that fails ends the script
   */
  ScriptRunner(Console console, PrintWriter err, boolean goOn) {
    this.console = console;
    this.err = err;
    this.goOn = goOn;
  }

  /** Runs a text; returns whether all of it succeeded. */
  boolean runText(String text) throws IOException {
    return run(new StringReader(text), "", statement -> {});
  }

  /** Runs what a stream brings, as it comes. */
  boolean runStream(InputStream stream, String source) throws IOException {
    ScriptEncoding encoding = new ScriptEncoding(stream);
    return run(encoding.text(), source, encoding::follow);
  }

  /** Runs a file, of which nothing is run when a byte in it is no text. */
  boolean runFile(String file) throws IOException {
    Path path = Path.of(file);
    if (!Files.isReadable(path) || Files.isDirectory(path)) {
      return refused("'" + file + "' is no file that can be read");
    }
    if (Files.isRegularFile(path)) {
      try (InputStream in = Files.newInputStream(path)) {
        new ScriptEncoding(in).check();
      } catch (CharacterCodingException e) {
        return refused(file + ": " + e.getMessage() + "; nothing of it was run");
      }
    }
    try (InputStream in = Files.newInputStream(path)) {
      return runStream(in, file);
    }
  }

  /** Ends the dumps that were among the scripts; returns whether all that they need is there. */
  boolean finish() {
    return dumps == null || dumps.finish();
  }

  private boolean refused(String message) {
    err.println("phenix: " + message);
    err.flush();
    return false;
  }

  private boolean run(Reader script, String source, Consumer<ScriptReader.Statement> read)
      throws IOException {
    ScriptReader statements = new ScriptReader();
    ScriptLines lines = new ScriptLines(script);
    DumpLoader dump = null;
    FirstFormatDump old = new FirstFormatDump();
    boolean succeeded = true;
    try {
      for (String line = lines.next(); line != null; line = lines.next()) {
        if (dump == null && DumpLoader.isMark(line)) {
          dump = dumps == null ? new DumpLoader(console, err) : dumps;
          dumps = dump;
        }
        if (old.of(line) instanceof ScriptReader.Statement setting) {
          succeeded &= console.run(setting, source);
        }
        for (ScriptReader.Statement written : statements.feed(line)) {
          ScriptReader.Statement statement = old.marked(written);
          read.accept(statement);
          succeeded &= dump == null ? console.run(statement, source) : dump.run(statement, source);
          if (!succeeded && !goOn || console.isQuit()) {
            return succeeded;
          }
        }
      }
      ScriptReader.Statement last = statements.end();
      return last == null ? succeeded : console.run(last, source) && succeeded;
    } catch (CharacterCodingException e) {
      return refused((source.isEmpty() ? "" : source + ": ") + e.getMessage());
    } catch (UnfinishedScriptException e) {
      ErrorReport.print(err, e, "", source, e.line());
      return false;
    } finally {
      console.endLoad();
    }
  }
}

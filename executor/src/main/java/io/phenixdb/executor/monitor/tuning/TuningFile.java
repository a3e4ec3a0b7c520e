package io.phenixdb.executor.monitor.tuning;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.phenixdb.storage.engine.AdvisoryFile;
import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link TuningState} of a database across restarts. Thread-safe. */
public final class TuningFile implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(TuningFile.class);
  private static final String NAME = AdvisoryFile.TUNING.fileName();
  private static final Duration SAVE_EVERY = Duration.ofMinutes(5);

  /** Without the tuner, a shorter run is not worth a write. */
  private static final Duration SHORT_RUN = Duration.ofMinutes(1);

  private final EngineSettings files;
  private final AutoTuner tuner;
  private final Clock clock;
  private final long openedMillis;

  // Guarded by this.
  private long savedMillis;
  private int savedHash;
  private boolean exists;

  /** Gives a tuner the saved state, if there is one that can be read. */
  public TuningFile(EngineSettings files, AutoTuner tuner, Clock clock) {
    this.files = files;
    this.tuner = tuner;
    this.clock = clock;
    this.openedMillis = clock.millis();
    this.savedMillis = openedMillis;
    byte[] content = files.read(AdvisoryFile.TUNING);
    this.exists = content.length > 0;
    if (exists) {
      restore(new String(content, UTF_8), tuner);
    }
  }

  private static void restore(String text, AutoTuner tuner) {
    try {
      TuningState state = RecordJson.fromJson(JsonText.read(text, NAME), TuningState.class, NAME);
      if (state.format() == TuningState.FORMAT) {
        tuner.restore(state);
      }
    } catch (DatabaseException | ArithmeticException | NumberFormatException e) {
      LOGGER.info("{} is damaged, and is ignored", NAME);
    }
  }

  /** Saves the state if the last time is some minutes ago. */
  public synchronized void saveIfDue() {
    if (clock.millis() - savedMillis >= SAVE_EVERY.toMillis()) {
      save();
    }
  }

  private void save() {
    byte[] content = JsonText.write(RecordJson.toJson(tuner.state())).getBytes(UTF_8);
    if (Arrays.hashCode(content) != savedHash) {
      files.write(AdvisoryFile.TUNING, content);
    }
    savedMillis = clock.millis();
    savedHash = Arrays.hashCode(content);
    exists = true;
  }

  @Override
  public synchronized void close() {
    if (exists || tuner.isEnabled() || clock.millis() - openedMillis >= SHORT_RUN.toMillis()) {
      save();
    }
  }
}

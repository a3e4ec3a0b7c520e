package io.phenixdb.executor.monitor.hardware;

import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings {@code pin_threads} and {@code lock_memory}. Where the system refuses one, the
 * database warns and runs without it. Thread-safe.
 */
public final class ProcessSettings implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessSettings.class);

  /** How soon a new thread is pinned, and new memory is locked. */
  private static final long RENEW_MILLIS = 2_000;

  private final List<Switch> switches;
  private final @Nullable Scheduler scheduler;
  private boolean scheduled;

  /**
   * Adds the settings, and puts their kept values in force.
   *
   * @param root of the file system, which has {@code proc}
   * @param scheduler renews them once one is on; null without background work
   */
  public ProcessSettings(Path root, SystemSettings settings, @Nullable Scheduler scheduler) {
    this(root, settings, scheduler, new LinuxCalls());
  }

  ProcessSettings(
      Path root, SystemSettings settings, @Nullable Scheduler scheduler, SystemCalls calls) {
    Path process = root.resolve("proc/self");
    Switch pinning = new Switch("pin_threads", new ThreadPinning(process, calls));
    Switch locking = new Switch("lock_memory", new MemoryLocking(process, calls));
    this.scheduler = scheduler;
    this.switches = List.of(pinning, locking);
    pinning.addTo(settings, "Whether each thread that runs statements stays on one core.");
    locking.addTo(settings, "Whether the memory of the process is kept from being swapped out.");
  }

  /** What is in force of each setting. */
  public synchronized List<Hardware.Fact> facts() {
    return switches.stream().map(Switch::fact).toList();
  }

  synchronized void renew() {
    switches.forEach(Switch::renew);
  }

  @Override
  public synchronized void close() {
    switches.forEach(each -> each.set(false));
  }

  /** A setting, whose fields the enclosing instance guards. */
  private final class Switch {
    private final String name;
    private final ProcessControl control;
    private volatile boolean wanted;
    private volatile @Nullable String warning;
    private @Nullable String effect;

    Switch(String name, ProcessControl control) {
      this.name = name;
      this.control = control;
    }

    void addTo(SystemSettings settings, String description) {
      settings.add(SystemSetting.ofFlag(name, description, () -> wanted, this::set), () -> warning);
    }

    void set(boolean on) {
      synchronized (ProcessSettings.this) {
        wanted = on;
        warning = null;
        if (!on) {
          undo();
        } else if (scheduler != null && !scheduled) {
          scheduled = true;
          scheduler.repeat("process", RENEW_MILLIS, ProcessSettings.this::renew);
        }
        renew();
      }
    }

    void renew() {
      try {
        if (wanted && warning == null) {
          effect = control.apply();
        }
      } catch (IOException e) {
        String reason = e instanceof NoSuchFileException ? "it needs Linux" : e.getMessage();
        warning = name + " has no effect: " + reason;
        LOGGER.warn("{}", warning);
        undo();
      }
    }

    private void undo() {
      effect = null;
      try {
        control.undo();
      } catch (IOException e) {
        LOGGER.warn("{} stays in force until the process ends: {}", name, e.getMessage());
      }
    }

    Hardware.Fact fact() {
      return new Hardware.Fact(
          name, effect == null ? "off" : "on", effect == null ? warning : effect);
    }
  }
}

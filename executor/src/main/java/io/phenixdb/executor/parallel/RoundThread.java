package io.phenixdb.executor.parallel;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that looks after something in the background, with a pause before each round.
 * Thread-safe.
 */
public final class RoundThread implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(RoundThread.class);

  private final String name;
  private final Duration usualPause;
  private final Round round;
  private volatile boolean closing;
  private boolean hurried;
  private @Nullable Thread thread;

  /** A look at all that there is to look after. */
  public interface Round {
    /**
     * Takes it.
     *
     * @param hurried whether somebody has asked for it
     * @return the pause before the next one
     */
    Duration run(boolean hurried);
  }

  /**
   * A thread that has not started.
   *
   * @param name of what it looks after, in the plural
   * @param usualPause before the first round, and after one that has failed
   */
  public RoundThread(String name, Duration usualPause, Round round) {
    this.name = name;
    this.usualPause = usualPause;
    this.round = round;
  }

  public synchronized void start() {
    thread = Thread.ofPlatform().daemon().name("phenix-" + name).start(this::repeat);
  }

  /** Has the next round begin without a pause; false when there is no thread. */
  public synchronized boolean hurry() {
    hurried = true;
    notifyAll();
    return thread != null;
  }

  private synchronized boolean takeHurry() {
    boolean was = hurried;
    hurried = false;
    return was;
  }

  /** Whether a round that is under way has to end. */
  public boolean isClosing() {
    return closing;
  }

  private void repeat() {
    Duration pause = usualPause;
    while (pause(pause)) {
      pause = usualPause;
      try {
        pause = round.run(takeHurry());
      } catch (RuntimeException | Error e) { // Nobody would go on if the thread ended.
        if (!closing) {
          LOGGER.warn("{} will be tried again: {}", name, e.toString());
        }
      }
    }
  }

  /** Waits; false when it is time to end. */
  private synchronized boolean pause(Duration length) {
    long end = System.nanoTime() + length.toNanos();
    long rest = length.toNanos();
    while (rest > 0 && !closing && !hurried) {
      try {
        wait(rest / 1_000_000 + 1);
      } catch (InterruptedException e) {
        LOGGER.debug("only close() ends this thread");
      }
      rest = end - System.nanoTime();
    }
    return !closing;
  }

  /** Waits until the round that is under way has ended. */
  @Override
  public void close() {
    Thread running;
    synchronized (this) {
      closing = true;
      notifyAll();
      running = thread;
    }
    boolean interrupted = false;
    while (running != null && running.isAlive()) {
      try {
        running.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

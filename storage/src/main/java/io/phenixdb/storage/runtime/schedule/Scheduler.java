package io.phenixdb.storage.runtime.schedule;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs periodic background tasks on the threads of the process. The runs of one task never overlap.
 * Every failure, including an {@link Error}, is counted and logged, and the task runs again after
 * its pause. Thread-safe.
 */
public final class Scheduler implements AutoCloseable {
  /** A poll that takes longer has found work, and may have left some. */
  private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** Backoffs end at multiples of about a second, so that idle databases share their wakeups. */
  private static final long BACKOFF_ALIGNMENT = (1L << 30) - 1;

  private final Runnable onFailure;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Set<Job> jobs = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** A task that chooses its own pauses. */
  public interface Task {
    /**
     * Runs the task once.
     *
     * @param hurried whether {@link #hurry} asked for this run
     * @return the pause before the next run, or null when the task is finished
     */
    @Nullable Duration run(boolean hurried);
  }

  /**
   * Creates a scheduler without tasks.
   *
   * @param onFailure counts a failed run, for the metric {@code phenix.background.failures}
   */
  public Scheduler(Runnable onFailure) {
    this.onFailure = onFailure;
  }

  /**
   * Starts a task.
   *
   * @param pause before the first run, and after a run that failed
   */
  public void schedule(String name, Duration pause, Task task) {
    new Job(name, pause, task, null).start(pause);
  }

  /**
   * As {@link #schedule}, for a task that looks for work. It backs off while a database is idle.
   */
  public void poll(String name, Duration pause, Activity activity, Task task) {
    new Job(name, pause, task, activity).start(pause);
  }

  /** The same with a fixed pause. */
  public void poll(String name, long pauseMillis, Activity activity, Runnable task) {
    poll(name, Duration.ofMillis(pauseMillis), activity, withPause(pauseMillis, task));
  }

  /** Starts a task that runs with a fixed pause. */
  public void repeat(String name, long pauseMillis, Runnable task) {
    schedule(name, Duration.ofMillis(pauseMillis), withPause(pauseMillis, task));
  }

  private static Task withPause(long pauseMillis, Runnable task) {
    Duration pause = Duration.ofMillis(pauseMillis);
    return _ -> {
      task.run();
      return pause;
    };
  }

  /** Starts a task that runs without pauses until it returns false. */
  public void finish(String name, BooleanSupplier step) {
    new Job(name, Duration.ofSeconds(1), _ -> step.getAsBoolean() ? Duration.ZERO : null, null)
        .start(Duration.ZERO);
  }

  /** A task and its next run. Its fields are guarded by the lock. */
  private final class Job implements Runnable {
    private final String name;
    private final String threadName;
    private final Duration retryPause;
    private final Task task;
    private final @Nullable Activity activity;
    private final FailureLog log;
    private final Runnable wake = () -> locked(this::advance);
    private BackgroundThreads.@Nullable Timer timer;
    private @Nullable Thread runner;
    private boolean hurried;
    private long workedNanos = System.nanoTime();

    Job(String name, Duration retryPause, Task task, @Nullable Activity activity) {
      this.name = name;
      this.threadName = "phenix-" + name;
      this.retryPause = retryPause;
      this.task = task;
      this.activity = activity;
      this.log = new FailureLog(name);
    }

    void start(Duration pause) {
      locked(() -> {
        if (!closed) {
          jobs.add(this);
          plan(System.nanoTime() + pause.toNanos());
        }
      });
    }

    private void plan(long dueNanos) {
      BackgroundThreads.Timer next = BackgroundThreads.OF_PROCESS.runAt(dueNanos, this);
      cancel();
      timer = next;
    }

    void cancel() {
      if (timer != null) {
        timer.cancel();
        timer = null;
      }
    }

    /** Ends the pause, if it is in one. */
    void advance() {
      if (timer != null) {
        plan(System.nanoTime());
      }
    }

    @Override
    public void run() {
      Thread thread = Thread.currentThread();
      boolean asked;
      lock.lock();
      try {
        if (timer == null) {
          return;
        }
        cancel();
        runner = thread;
        asked = hurried;
        hurried = false;
      } finally {
        lock.unlock();
      }
      String idleName = thread.getName();
      thread.setName(threadName);
      Duration pause = attempt(asked);
      thread.setName(idleName);
      while (!tryFinish(pause)) {
        LockSupport.parkNanos(WORK_NANOS);
      }
    }

    private @Nullable Duration attempt(boolean asked) {
      long start = System.nanoTime();
      try {
        Duration pause = task.run(asked);
        log.succeeded();
        long end = System.nanoTime();
        workedNanos = asked || end - start > WORK_NANOS ? end : workedNanos;
        return pause;
      } catch (Throwable failure) {
        workedNanos = System.nanoTime();
        if (!closed) {
          onFailure.run();
          log.failed(failure);
        }
        return retryPause;
      }
    }

    /** Plans the next run. Returns false if there is no memory for that at the moment. */
    private boolean tryFinish(@Nullable Duration pause) {
      lock.lock();
      try {
        if (pause == null || closed) {
          jobs.remove(this);
        } else {
          plan(hurried ? System.nanoTime() : due(pause));
        }
        runner = null;
        changed.signalAll();
        return true;
      } catch (OutOfMemoryError e) {
        return false;
      } finally {
        lock.unlock();
        var _ = Thread.interrupted(); // An interrupt was meant for this task alone.
      }
    }

    private long due(Duration pause) {
      long now = System.nanoTime();
      long backoff =
          activity == null ? 0 : Math.min(activity.backoffNanos(wake), now - workedNanos);
      return now + pause.toNanos() + backoff
          | (backoff > BACKOFF_ALIGNMENT ? BACKOFF_ALIGNMENT : 0);
    }
  }

  private void locked(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }

  /** Runs a task now, or once more if it is running. */
  public void hurry(String name) {
    locked(() -> {
      for (Job job : jobs) {
        if (job.name.equals(name) && !job.hurried) {
          job.hurried = true;
          job.advance();
        }
      }
    });
  }

  /** Whether there are tasks and the scheduler is not closed. */
  public boolean isRunning() {
    return !closed && !jobs.isEmpty();
  }

  /** Whether {@link #close} was called; a long task should then return early. */
  public boolean isClosed() {
    return closed;
  }

  /** Stops all tasks and waits for the runs in progress. */
  @Override
  public void close() {
    locked(() -> stop(false));
  }

  /** Like {@link #close}, but interrupts the runs in progress. */
  public void closeNow() {
    locked(() -> stop(true));
  }

  private void stop(boolean interrupts) {
    closed = true;
    for (Job job : jobs) {
      job.cancel();
      if (job.runner == null) {
        jobs.remove(job);
      } else if (interrupts) {
        job.runner.interrupt();
      }
    }
    while (!jobs.isEmpty()) {
      changed.awaitUninterruptibly();
    }
  }

  /** Whether the calling thread runs a task of any scheduler. */
  public static boolean isInTask() {
    return BackgroundThreads.isCurrent();
  }

  /** Waits for a thread to end, even if the caller is interrupted. */
  public static void join(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

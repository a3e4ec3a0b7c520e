package io.phenixdb.storage.database.backup;

import static java.util.Objects.requireNonNullElse;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.log.effects.EarlyRows;
import io.phenixdb.storage.log.effects.SharedPlace;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Continues the log of a shard's backup with the logs of any of its replicas. Their records have
 * different indexes, so they are joined by their PLACE records, each of which names the one before.
 * Used for one restore.
 */
final class ReplicaLogs {
  private final Encryption encryption;
  private final LogReader.FrameConsumer target;
  private LogPosition written = LogPosition.START;

  /** Of the last group that the target has completely. */
  private SharedPlace reached = SharedPlace.NONE;

  /** Of the group that the target has begun, or null. */
  private @Nullable SharedPlace begun;

  private boolean stopped;

  /** The last place that any folder says was applied. */
  private SharedPlace latest = SharedPlace.NONE;

  ReplicaLogs(Encryption encryption, LogReader.FrameConsumer target) {
    this.encryption = encryption;
    this.target = target;
  }

  /** Passes the next record to the target, and returns whether that wants more. */
  boolean write(LogReader.Frame frame) throws IOException {
    stopped = !target.accept(frame);
    written = frame.position();
    if (frame.content().type() == LogRecordType.PLACE) {
      begun = SharedPlace.of(encryption.open(frame.content()));
    } else if (frame.completes() || EarlyRows.areIn(frame.content())) {
      reached = requireNonNullElse(begun, SharedPlace.NONE);
      begun = null;
    }
    return !stopped;
  }

  /** Whether the records so far were written by a node of a cluster. */
  boolean isReplicated() {
    return !reached.equals(SharedPlace.NONE);
  }

  /** Writes what some folders have beyond the records so far. Returns false if it ends at a gap. */
  boolean continueWith(List<Path> folders) throws IOException {
    SharedPlace before;
    do {
      before = reached;
      for (Path folder : folders) {
        Source source = new Source();
        for (Path file : LogReader.list(encryption.disk(), folder).values()) {
          LogReader.readFile(encryption.disk(), file, source);
          if (stopped) {
            return true;
          }
        }
      }
    } while (!reached.equals(before));
    return latest.logId() != reached.logId() || !latest.isAfter(reached);
  }

  /** The records of one folder. */
  private final class Source implements LogReader.FrameConsumer {
    private long lastIndex;
    private boolean copying;

    @Override
    public boolean accept(LogReader.Frame frame) throws IOException {
      long epoch = written.epoch();
      if (frame.content().type() == LogRecordType.PLACE) {
        SharedPlace previous = SharedPlace.before(encryption.open(frame.content()));
        if (previous != null && previous.logId() == reached.logId() && previous.isAfter(latest)) {
          latest = previous;
        }
        copying = reached.equals(previous);
        // As after a crash, a new epoch makes recovery discard a group that was cut off.
        epoch += begun == null ? 0 : 1;
      } else {
        copying =
            copying
                && begun != null
                && frame.position().index() == lastIndex + 1
                && isReadable(frame.content());
      }
      lastIndex = frame.position().index();
      return !copying || write(frame.at(new LogPosition(epoch, written.index() + 1)));
    }

    /** On shard 0, each node has its own keys for schemas. */
    private boolean isReadable(LogRecord content) {
      try {
        var unused = encryption.open(content);
        return true;
      } catch (DatabaseException e) {
        if (begun != null && begun.isAfter(latest)) {
          latest = begun;
        }
        return false;
      }
    }
  }
}

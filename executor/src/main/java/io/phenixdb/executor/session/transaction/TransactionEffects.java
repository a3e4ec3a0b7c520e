package io.phenixdb.executor.session.transaction;

import io.phenixdb.executor.expression.notification.Channels;
import io.phenixdb.executor.expression.notification.Notification;
import java.util.ArrayList;
import java.util.List;

/**
 * The side effects of a transaction's commit or rollback, in the order of their registration.
 * Confined to the session.
 */
public final class TransactionEffects {
  private final Channels channels;
  private final List<Effect> effects = new ArrayList<>();
  private long marks;

  /** None yet; {@code channels} take the notifications. */
  TransactionEffects(Channels channels) {
    this.channels = channels;
  }

  /** Something that a statement has put off until the end of its transaction. */
  public interface Effect {
    /** The transaction has committed. */
    default void commit() {}

    /** Whether it must wait for the commit itself, so that its transaction cannot be prepared. */
    default boolean needsCommit() {
      return false;
    }

    /** The transaction, or the part of it that the effect belongs to, has ended in any way. */
    default void end() {}

    /** A savepoint that was set before it has been released. */
    default void savepointReleased() {}
  }

  /**
   * A notification; those of a transaction are sent together.
   *
   * @param release gives its room in the queue back
   */
  public record Sending(Notification notification, Runnable release) implements Effect {
    @Override
    public boolean needsCommit() {
      return true;
    }

    @Override
    public void end() {
      release.run();
    }
  }

  public void add(Effect effect) {
    effects.add(effect);
  }

  /** Whether any effect {@linkplain Effect#needsCommit needs the commit}. */
  public boolean needCommit() {
    return effects.stream().anyMatch(Effect::needsCommit);
  }

  /** The current position, for a later rollback. */
  public int mark() {
    marks++;
    return effects.size();
  }

  /** A number that changes whenever a position is marked or returned to. */
  public long marks() {
    return marks;
  }

  /** Tells the effects after the position of a savepoint that it has been released. */
  void releaseSavepoint(int position) {
    for (int i = position; i < effects.size(); i++) {
      effects.get(i).savepointReleased();
    }
  }

  /** Undoes the effects after a {@link #mark}. */
  public void rollbackTo(int count) {
    marks++;
    while (effects.size() > count) {
      effects.removeLast().end();
    }
  }

  /** The transaction has ended. */
  public void end(boolean committed) {
    if (effects.isEmpty()) {
      return;
    }
    List<Notification> sent = new ArrayList<>();
    try {
      if (committed) {
        for (Effect effect : List.copyOf(effects)) {
          effect.commit();
          if (effect instanceof Sending sending) {
            sent.add(sending.notification());
          }
        }
      }
    } finally {
      rollbackTo(0); // Locks are released even if an effect of the commit has failed.
    }
    if (!sent.isEmpty()) {
      channels.send(sent);
    }
  }
}

package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.journal.ChangeFeed;
import io.phenixdb.storage.transaction.journal.PublishedCommits;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@link PublicationFeed} of an engine. Thread-safe. */
final class FedPublications implements PublicationFeed {
  private final JournalFeeder feeder;
  private final DatabaseState state;
  private final Supplier<String> origin;
  private final Supplier<JournalOptions> retention;
  private final PublishedCommits commits = new PublishedCommits();

  FedPublications(
      JournalFeeder feeder,
      DatabaseState state,
      Supplier<String> origin,
      Supplier<JournalOptions> retention) {
    this.feeder = feeder;
    this.state = state;
    this.origin = origin;
    this.retention = retention;
  }

  @Override
  public String origin() {
    return origin.get();
  }

  @Override
  public long newest() {
    return state.published().timestamp();
  }

  @Override
  public long oldest() {
    return feeder.readFeed(this::oldest);
  }

  private long oldest(ChangeFeed feed) {
    return Math.max(feeder.completeAfter(feed), feed.erasedUpTo());
  }

  @Override
  public long safeBytes(long position) {
    return retention.get().maxBytes() - feeder.readFeed(feed -> feed.bytesAfter(position));
  }

  @Override
  public @Nullable Portion after(long position) {
    return feeder
        .readFeed(feed -> {
          Portion portion = commits.after(feed, position, feeder.fedTimestamp());
          // Retention may have deleted a day during the read.
          return Optional.of(portion).filter(_ -> position >= oldest(feed));
        })
        .orElse(null);
  }
}

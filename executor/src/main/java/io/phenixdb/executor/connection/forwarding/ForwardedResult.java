package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.session.Result;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.Batch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A result whose rows come from the leader, page by page. Confined to the session. */
final class ForwardedResult implements Result {
  private final ForwardingSession session;
  private final LeaderLink link;
  private final long id;
  private final Reply.Rows first;
  private Message<Reply> page;
  private boolean more;
  private boolean closed;

  ForwardedResult(ForwardingSession session, long id, Route.Answered answered) {
    this.session = session;
    this.link = answered.link();
    this.id = id;
    this.first = (Reply.Rows) answered.answer();
    this.page = answered.reply();
    this.more = first.more();
  }

  @Override
  public long updateCount() {
    return first.updateCount();
  }

  @Override
  public List<ResultColumn> columns() {
    return first.columns();
  }

  @Override
  public List<String> warnings() {
    return first.warnings();
  }

  @Override
  public @Nullable Batch next() {
    Batch batch = closed ? null : page.nextBatch();
    while (batch == null && more) {
      more = false; // After a failure the leader has closed it.
      page = session.locked(() -> session.route().fetch(link, id));
      more = ((Reply.Rows) page.head().answer()).more();
      batch = page.nextBatch();
    }
    return batch;
  }

  @Override
  public void close() {
    if (more) {
      link.forget(id);
    }
    more = false;
    closed = true;
  }
}

package io.phenixdb.server.postgres.replication;

import io.phenixdb.executor.system.postgres.SentRelation;
import io.phenixdb.executor.system.replication.ChangeSink;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.ReplicaIdentity;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes changes as the messages of version 1 of {@code pgoutput}, which later versions contain.
 * Confined to one thread.
 *
 * <p>A commit ends at its timestamp. Its messages have the positions that follow the commit before
 * it, so a stream that starts at any of them repeats the whole commit.
 */
final class PgOutput implements ChangeSink {
  /** PostgreSQL counts from the year 2000. */
  private static final long EPOCH_MICROS = 946_684_800_000_000L;

  private final ServerOutput out;

  /** What the client knows of each table, by its OID. */
  private final Map<Long, SentRelation> described = new HashMap<>();

  private PublicationFeed.Commit commit = new PublicationFeed.Commit(0, 0, 0, List.of());

  /** The messages with a position that the commit has had. */
  private long messages;

  PgOutput(ServerOutput out) {
    this.out = out;
  }

  /** Tells the client that it has been sent all commits up to a position. */
  void keepalive(long position, boolean asksForReply) {
    out.begin('d').int8('k').int64(position).int64(now()).int8(asksForReply ? 1 : 0).end();
  }

  @Override
  public void begin(PublicationFeed.Commit next) {
    commit = next;
    messages = 0;
  }

  @Override
  public void truncate(List<SentRelation> tables) {
    tables.forEach(this::describe);
    message('T', nextPosition()).int32(tables.size()).int8(0);
    tables.forEach(table -> out.int32((int) table.oid()));
    out.end();
  }

  @Override
  public void insert(SentRelation table, List<@Nullable String> row) {
    change('I', table);
    tuple('N', table, row);
    out.end();
  }

  @Override
  public void update(
      SentRelation table, @Nullable List<@Nullable String> old, List<@Nullable String> row) {
    change('U', table);
    if (old != null) {
      tuple('O', table, old);
    }
    tuple('N', table, row);
    out.end();
  }

  @Override
  public void delete(SentRelation table, List<@Nullable String> row) {
    change('D', table);
    tuple(table.identity() == ReplicaIdentity.Kind.FULL.letter() ? 'O' : 'K', table, row);
    out.end();
  }

  @Override
  public void commit() {
    if (messages > 0) {
      long end = commit.timestamp();
      message('C', end).int8(0).int64(end - 1).int64(end).int64(commitTime()).end();
    }
  }

  private void change(char type, SentRelation table) {
    describe(table);
    message(type, nextPosition()).int32((int) table.oid());
  }

  /** Begins the transaction at its first change, and describes a table that is new or changed. */
  private void describe(SentRelation table) {
    if (messages == 0) {
      message('B', nextPosition())
          .int64(commit.timestamp() - 1)
          .int64(commitTime())
          .int32((int) commit.logIndex())
          .end();
    }
    if (table.equals(described.put(table.oid(), table))) {
      return;
    }
    for (SentRelation.Column column : table.columns()) {
      if (column.type() instanceof QualifiedName type) {
        message('Y', 0)
            .int32((int) column.typeOid())
            .string(type.schema())
            .string(type.name())
            .end();
      }
    }
    message('R', 0).int32((int) table.oid()).string(table.schema()).string(table.name());
    out.int8(table.identity()).int16(table.columns().size());
    for (SentRelation.Column column : table.columns()) {
      out.int8(column.key() ? 1 : 0).string(column.name());
      out.int32((int) column.typeOid()).int32(column.modifier());
    }
    out.end();
  }

  /** A tuple of the kind K has only the values of the key. */
  private void tuple(char kind, SentRelation table, List<@Nullable String> row) {
    out.int8(kind).int16(row.size());
    for (int i = 0; i < row.size(); i++) {
      if (row.get(i) instanceof String text && (kind != 'K' || table.columns().get(i).key())) {
        int from = out.int8('t').beginValue();
        out.text(text).endValue(from);
      } else {
        out.int8('n');
      }
    }
  }

  private long nextPosition() {
    return Math.min(commit.previous() + ++messages, commit.timestamp() - 1);
  }

  private ServerOutput message(char type, long position) {
    return out.begin('d').int8('w').int64(position).int64(position).int64(now()).int8(type);
  }

  private long commitTime() {
    return CommitTimestamp.micros(commit.timestamp()) - EPOCH_MICROS;
  }

  private static long now() {
    return System.currentTimeMillis() * 1000 - EPOCH_MICROS;
  }
}

package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.session.InitialSettings;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.transaction.CursorCommand;
import io.phenixdb.executor.session.transaction.RequestRules;
import io.phenixdb.executor.session.transaction.TransactionMachine;
import io.phenixdb.executor.session.transaction.TransactionState;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.server.limit.RequestMemory;
import io.phenixdb.server.postgres.message.ClientInput;
import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.server.postgres.replication.ReplicationMode;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.InternalErrors;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A session of the engine, driven by a client's messages. Confined to one thread at a time, but for
 * {@link #cancel}.
 */
public final class ClientSession implements AutoCloseable {
  /** Types of the messages that may come. */
  private static final String KNOWN = "QPBDECHSFdcf";

  private final Session session;
  private final ClientInput in;
  private final ServerOutput out;
  private final SessionRules rules;
  private final TransactionMachine transaction;
  private final RequestRules requests;
  private final SettingReports settings;
  private final InitialSettings initial;
  private final StatementRunner runner;

  private final ProtocolStatements statements = new ProtocolStatements();

  private final PreparedQueries prepared;
  private final Arrivals arrivals;
  private long startedNanos;
  private volatile boolean busy;
  private volatile boolean cancelled;

  /** Null unless the client has asked for replication. */
  private volatile @Nullable ReplicationMode replication;

  /** Whether messages are skipped until the next Sync, since one before it has failed. */
  private boolean skipping;

  /**
   * Serves a session, which it closes.
   *
   * @param rules what it goes by
   */
  public ClientSession(Session session, ClientInput in, ServerOutput out, SessionRules rules) {
    this.session = session;
    this.in = in;
    this.out = out;
    this.rules = rules;
    TransactionalSession transactional = (TransactionalSession) session;
    this.transaction = transactional.transaction();
    this.requests = new RequestRules(transactional);
    this.settings = new SettingReports(session);
    CopyIn copyIn =
        new CopyIn(out, () -> new CopyStream(in, rules.limits(), () -> cancelled), rules.values());
    session.setCopySource(copyIn);
    session.onNotice(notice -> ErrorReport.notice(out, notice));

    this.initial = new InitialSettings(session);
    this.runner = new StatementRunner(out, requests, settings, initial, rules, copyIn, statements);

    this.arrivals = new Arrivals(session.inbox(), out, () -> !busy && !inTransaction());
    this.prepared =
        new PreparedQueries(
            session, in, out, runner, rules.limits(), statements, transaction.cursors());
  }

  /** Sets a setting at the start of the session; RESET returns to that value. */
  public void configure(String name, String value) {
    initial.set(name, value);
  }

  /** Accepts replication commands from now on; 42501 if the session's role may not use them. */
  public void enterReplicationMode() {
    replication =
        new ReplicationMode(
            (TransactionalSession) session, new ReplicationMode.Client(in, out, () -> cancelled));
  }

  /** Whether it sends the stream of a replication slot, which does not end by itself. */
  public boolean isStreaming() {
    return replication instanceof ReplicationMode mode && mode.isStreaming();
  }

  /** Tells the client the settings and that it may begin. */
  public void begin(boolean superuser) {
    settings.begin(out, superuser);
    ready();
  }

  /** Whether the client has a transaction open, which others may wait for. */
  public boolean inTransaction() {
    return transaction.state().isBlock();
  }

  /** Whether a request has begun whose answer is not complete. */
  public boolean isBusy() {
    return busy;
  }

  /** Cancels what runs, if anything; callable from any thread. */
  public void cancel() {
    if (busy) {
      cancelled = true;
      session.cancelRequest();
    }
  }

  /**
   * Reads and handles the next message.
   *
   * @return whether the connection continues
   * @throws DatabaseException for an error that loses the message boundaries
   */
  public boolean serveNext() throws IOException {
    long most = rules.limits().get().messageBytes();
    int length = in.nextLength();
    // A message above the limit is refused without being read.
    try (RequestMemory.Share _ = RequestMemory.OF_JVM.take(length > most ? 0 : length)) {
      return serve(in.next(most));
    }
  }

  private boolean serve(@Nullable ClientMessage message) {
    if (message == null || message.type() == 'X') {
      return false;
    }
    if (KNOWN.indexOf(message.type()) < 0) {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION,
          "there is no message '" + message.type() + "' in PostgreSQL's protocol");
    }
    // Rows of a COPY that has failed: the client has sent them before it knew.
    boolean late = "dcf".indexOf(message.type()) >= 0;
    if (late || (skipping && message.type() != 'S')) {
      return true;
    }
    arrivals.enter();
    try {
      if (!busy) {
        cancelled = false;
        startedNanos = System.nanoTime();
        busy = true;
        session.beginRequest();
        rules.admission().run();
      }
      handle(message.in(out.charset()));
    } catch (UncheckedIOException e) {
      throw e;
    } catch (RuntimeException | StackOverflowError e) {
      failed(e, prepared.current());
      skipping = message.type() != 'Q' && message.type() != 'S';
      if (!skipping) {
        ready();
      } else { // The client may wait for the answer with Flush, which is passed over until Sync.
        out.flush();
      }
    } finally {
      arrivals.leave();
    }
    return true;
  }

  private void handle(ClientMessage message) {
    switch (message.type()) {
      case 'Q' -> query(message);
      case 'P' -> prepared.parse(message);
      case 'B' -> prepared.bind(message);
      case 'D' -> prepared.describe(message);
      case 'E' -> prepared.execute(message);
      case 'C' -> prepared.close(message);
      case 'H' -> out.flush();
      case 'S' -> synchronize();
      default ->
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "functions are called in SQL, SELECT f(x), not by a message of their own");
    }
  }

  /** Statements as text, all in one message. */
  private void query(ClientMessage message) {
    StatementText current = null;
    try {
      String sql = message.string();
      if (replication instanceof ReplicationMode mode && mode.run(sql)) {
        startedNanos = System.nanoTime(); // The length of a stream is no latency.
        ready();
        return;
      }
      List<StatementText> texts = StatementText.of(sql, false);
      if (texts.isEmpty()) {
        out.begin('I').end();
      }
      if (texts.size() > 1
          && texts.stream().limit(texts.size() - 1).anyMatch(ClientSession::commits)) {
        for (StatementText text : texts) {
          current = text;
          requireSyntax(text);
        }
      }
      for (StatementText text : texts) {
        current = text;
        statements.declareFor(text, session);
        run(text, texts.size() == 1);
      }
      current = null;
      requests.complete();
    } catch (UncheckedIOException e) {
      throw e;
    } catch (RuntimeException | StackOverflowError e) {
      failed(e, current);
    }
    ready();
  }

  private static boolean commits(StatementText text) {
    return new TokenCursor(text.sql()).takeAny("COMMIT", "END", "PREPARE TRANSACTION") != null;
  }

  /** The statements that Parse messages have named. */
  public List<SessionControl.Prepared> namedStatements() {
    return statements.describe();
  }

  /** Raises a syntax error before a COMMIT in the same message makes earlier statements last. */
  private void requireSyntax(StatementText text) {
    try {
      if (CursorCommand.of(text.sql()) == null) {
        var _ = PhenixParser.parseStatement(text.sql());
      }
    } catch (ParseError e) {
      if (e.sqlState().equals(ParseError.SYNTAX_ERROR)) {
        session.prepare(text.sql()).close(); // It raises the error with its position.
      }
    }
  }

  private void run(StatementText text, boolean alone) {

    try (PreparedStatement statement =
        session.prepare(text.sql(), Preparation.once(rules.limits().get().statementMillis()))) {

      try (Portal portal =
          new Portal(PreparedText.once(text, statement), List.of(), ResultFormats.TEXT)) {
        runner.run(portal, alone, false, 0);
      }
    }
  }

  private void synchronize() {
    skipping = false;
    try {

      requests.complete();
    } catch (DatabaseException e) {
      failed(e, null);
    }
    ready();
  }

  private void failed(Throwable failure, @Nullable StatementText text) {
    DatabaseException error = InternalErrors.reported(failure);
    if (!session.isOpen()) {
      throw error;
    }
    ErrorReport.error(out, error, ErrorReport.position(error, text));
    requests.fail();
  }

  /** Whether it sends notifications to a client that waits for nothing. */
  public boolean isNotifying() {
    return arrivals.isTellingIdleClient();
  }

  private void ready() {
    settings.tellChanges(out);
    if (!inTransaction()) {
      arrivals.tell();
    }
    TransactionState state = transaction.state();
    out.begin('Z').int8(state.isAborted() ? 'E' : state.isBlock() ? 'T' : 'I').end();
    out.flush();
    if (busy) {
      busy = false;
      rules.answered().accept(System.nanoTime() - startedNanos);
    }
  }

  @Override
  public void close() {
    try (ReplicationMode _ = replication) {
      prepared.close();
    } finally {
      session.close();
    }
  }
}

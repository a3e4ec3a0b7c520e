package io.phenixdb.server.postgres;

import io.phenixdb.executor.session.Caller;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.postgres.login.ClientLink;
import io.phenixdb.server.postgres.login.Opening;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.server.postgres.session.ClientSession;
import io.phenixdb.server.postgres.session.ErrorReport;
import io.phenixdb.server.postgres.session.SessionRules;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.InternalErrors;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connection of a client from its first byte to its last. It runs on a virtual thread of its own
 * and borrows a thread of the system while it is in use; {@link #check} and {@link #stop} are for
 * others.
 */
final class ClientConnection implements Runnable {
  private static final Logger LOG = System.getLogger(ClientConnection.class.getName());

  /** How long a thread stays with a connection that has nothing to do. */
  private static final int LINGER_MILLIS = 20;

  private static final int PROTOCOL_3_0 = 3 << 16;
  private static final int MAX_MILLIS = Integer.MAX_VALUE;
  private static final long LOGIN_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final PostgresServer server;
  private final RequestPoller poller = new RequestPoller(System::nanoTime);
  private final long openedNanos = System.nanoTime();
  private volatile ClientLink link;
  private volatile @Nullable ClientSession session;
  private volatile boolean stopping;
  private volatile String stopReason = "terminating connection due to administrator command";

  ClientConnection(PostgresServer server, ClientLink link) {
    this.server = server;
    this.link = link;
  }

  @Override
  public void run() {
    try {
      switch (server.greeting().read(link)) {
        case Opening.Session opening -> {
          link = opening.link();
          open(opening);
        }
        case Opening.Cancel cancel -> server.keys().cancel(cancel.process(), cancel.secret());
        case Opening.Nothing ignored -> {}
      }
    } catch (DatabaseException e) {
      refuse(InternalErrors.reported(e));
    } catch (IOException | UncheckedIOException e) {
      LOG.log(Level.DEBUG, "a client has gone: {0}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      link.close();
    }
  }

  private void refuse(DatabaseException error) {
    try {
      ServerOutput out = link.output();
      out.abandon();
      ErrorReport.fatal(out, error);
      out.flush();
    } catch (UncheckedIOException e) {
      LOG.log(Level.DEBUG, "a client has gone before it was told: {0}", error.getMessage());
    }
  }

  private void open(Opening.Session opening) throws IOException, InterruptedException {
    ServerOutput out = link.output();
    if (opening.minorVersion() > 0 || !opening.unknown().isEmpty()) {
      out.begin('v').int32(PROTOCOL_3_0).int32(opening.unknown().size());
      opening.unknown().forEach(out::string);
      out.end();
    }
    String user = opening.parameters().getOrDefault("user", "");
    Identity identity =
        server
            .authentication()
            .require(link, user, opening.parameters().getOrDefault("database", user));
    boolean replicates = StartUp.wantsReplication(opening);
    Database database = StartUp.database(server.database(), opening);
    server.requirePlace();
    Session engine = database.connect(identity);
    try (ClientSession served =
        new ClientSession(
            engine,
            link.input(),
            out,
            new SessionRules(
                () -> server.limits().session(),
                this::requireInTime,
                database.values(),
                () -> database.engine().catalog(),
                server.answered()))) {
      engine.setClient(link.describe(server.greeting().offersTls()), served::namedStatements);
      StartUp.configure(engine, served, opening);
      if (replicates) {
        served.enterReplicationMode();
      }
      session = served;
      engine.onEnd(reason -> {
        stopReason = "terminating connection: " + reason;
        stop();
      });
      int process = (int) engine.id();
      int secret = server.keys().add(process, served::cancel);
      try {
        out.begin('K').int32(process).int32(secret).end();
        served.begin(identity.trusted() || database.engine().catalog().access().isSuperuser(user));
        converse(served);
      } finally {
        server.keys().remove(process);
      }
    }
  }

  private void requireInTime() {
    server.requireInTime(link.wire().getInetAddress());
  }

  /** Answers the client until it has enough, or the server has. */
  private void converse(ClientSession served) throws IOException, InterruptedException {
    boolean goesOn = true;
    while (goesOn && !stopping) {
      if (!link.input().await(Math.clamp(server.limits().idle().toMillis(), 0, MAX_MILLIS))) {
        throw new DatabaseException(
            SqlState.IDLE_SESSION_TIMEOUT, "the connection was not used for a long time");
      }
      goesOn = serve(served);
    }
    if (stopping) {
      throw new DatabaseException(SqlState.SHUTTING_DOWN, stopReason);
    }
  }

  private boolean serve(ClientSession served) throws IOException, InterruptedException {
    try {
      return server
          .threads()
          .serve(
              () -> Caller.callAs(this, () -> serveWhileBusy(served)),
              served.inTransaction() || served.isBusy());
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case DatabaseException error -> throw error;
        case IOException gone -> throw gone;
        case UncheckedIOException gone -> throw gone;
        case null -> throw InternalErrors.reported(e);
        case Throwable cause -> throw InternalErrors.reported(cause);
      }
    }
  }

  private boolean serveWhileBusy(ClientSession served) throws IOException {
    do {
      if (!served.serveNext()) {
        return false;
      }
    } while (link.input().hasMore() || !stopping && !server.threads().isWaited() && linger());
    return true;
  }

  /** Waits a moment for the next request. */
  private boolean linger() throws IOException {
    try {
      poller.poll(link.wire().getInputStream());
    } catch (SocketException ended) {
      // The read below finds the end, so that the client is still told why.
    }
    return link.input().await(LINGER_MILLIS);
  }

  /** Looks whether the client is there and takes what it is sent; to be called now and then. */
  void check(long nowNanos) throws IOException {
    ClientSession served = session;
    long waitsSince = link.output().waitsSinceNanos();
    boolean stalled =
        waitsSince != 0
            && nowNanos - waitsSince > STALLED_NANOS
            && !(served != null && served.isNotifying());
    if (stalled || served == null && nowNanos - openedNanos > LOGIN_NANOS) {
      LOG.log(Level.INFO, "a connection ends whose client does not move");
      link.close();
    }
    if (served != null && served.isBusy() && (stalled || link.input().isGone())) {
      served.cancel();
    }
  }

  /** Ends the connection after the request that is running. */
  void stop() {
    stopping = true;
    ClientSession served = session;
    if (served == null || !served.isBusy() || served.isStreaming()) {
      link.endInput();
    }
  }

  /** Cancels the request that is running. */
  void cancel() {
    ClientSession served = session;
    if (served != null) {
      served.cancel();
    }
  }

  /** Ends the connection as it is. */
  void abort() {
    link.close();
  }
}

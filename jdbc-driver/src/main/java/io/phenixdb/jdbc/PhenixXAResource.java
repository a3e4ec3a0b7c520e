package io.phenixdb.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * XA on top of PREPARE TRANSACTION, the same for an embedded database and a server. Thread-safe.
 *
 * <p>A connection has one branch at a time, from its start until it is prepared or ended. Prepared
 * branches belong to no connection.
 */
final class PhenixXAResource implements XAResource {
  private final PhenixConnection connection;
  private final Failures.Call<PhenixConnection> connect;
  private final Consumer<SQLException> failures;
  private @Nullable Branch branch;

  private enum State {
    ACTIVE,
    SUSPENDED,
    ENDED,
    /** Ended, and can only be rolled back. */
    FAILED
  }

  /** The open branch; {@code autoCommit} is the connection's mode before and after it. */
  private record Branch(BranchId id, State state, boolean autoCommit) {
    Branch in(State next) {
      return new Branch(id, next, autoCommit);
    }
  }

  /**
   * The resource of a connection.
   *
   * @param connect opens another connection, for calls that must stay out of this one's transaction
   * @param failures is told the errors of the connection
   */
  PhenixXAResource(
      PhenixConnection connection,
      Failures.Call<PhenixConnection> connect,
      Consumer<SQLException> failures) {
    this.connection = connection;
    this.connect = connect;
    this.failures = failures;
  }

  @Override
  public synchronized void start(Xid xid, int flags) throws XAException {
    BranchId id = BranchId.of(xid);
    switch (flags) {
      case TMNOFLAGS -> begin(id);
      case TMJOIN -> branch = require(id, State.ENDED).in(State.ACTIVE);
      case TMRESUME -> branch = require(id, State.SUSPENDED).in(State.ACTIVE);
      default -> throw invalid(flags);
    }
  }

  private void begin(BranchId id) throws XAException {
    if (branch != null) {
      throw XaErrors.of(
          isOpen(id) ? XAException.XAER_DUPID : XAException.XAER_PROTO,
          "the connection still has the branch " + branch.id().gid() + "; use another connection");
    }
    try {
      boolean autoCommit = connection.getAutoCommit();
      connection.setAutoCommit(false);
      connection.setInBranch(true);
      branch = new Branch(id, State.ACTIVE, autoCommit);
    } catch (SQLException e) {
      throw XaErrors.of(XAException.XAER_RMFAIL, reported(e));
    }
  }

  private boolean isOpen(BranchId id) {
    return branch != null && branch.id().equals(id);
  }

  /** The open branch, which must have an id and be in one of some states. */
  private Branch require(BranchId id, State... states) throws XAException {
    Branch open = branch;
    if (open == null || !open.id().equals(id)) {
      throw XaErrors.of(
          XAException.XAER_NOTA, "the branch " + id.gid() + " is not open on this connection");
    } else if (List.of(states).contains(open.state())) {
      return open;
    }
    throw XaErrors.of(
        open.state() == State.FAILED ? XAException.XA_RBROLLBACK : XAException.XAER_PROTO,
        "the branch " + id.gid() + " is " + open.state() + ", not one of " + List.of(states));
  }

  private static XAException invalid(int flags) {
    return XaErrors.of(XAException.XAER_INVAL, "the flags " + flags + " are not valid here");
  }

  @Override
  public synchronized void end(Xid xid, int flags) throws XAException {
    BranchId id = BranchId.of(xid);
    branch =
        switch (flags) {
          case TMSUCCESS -> require(id, State.ACTIVE, State.SUSPENDED).in(State.ENDED);
          case TMFAIL -> require(id, State.ACTIVE, State.SUSPENDED).in(State.FAILED);
          case TMSUSPEND -> require(id, State.ACTIVE).in(State.SUSPENDED);
          default -> throw invalid(flags);
        };
  }

  @Override
  public synchronized int prepare(Xid xid) throws XAException {
    BranchId id = BranchId.of(xid);
    return complete(
        id,
        () -> {
          if (connection.isReadOnly()) {
            connection.commit();
            return XA_RDONLY;
          }
          connection.statements().beforeCommit();
          connection.run("PREPARE TRANSACTION " + id.literal());
          return XA_OK;
        });
  }

  /** Ends the open branch by a step that rolls it back if it fails. */
  private int complete(BranchId id, Failures.Call<Integer> step) throws XAException {
    Branch open = require(id, State.ENDED, State.FAILED);
    connection.setInBranch(false);
    boolean done = false;
    try {
      if (open.state() == State.FAILED) {
        throw XaErrors.of(XAException.XA_RBROLLBACK, "the branch was ended with TMFAIL");
      }
      if (connection.mode().compatibility().abortsOnError()) {
        connection.run("SELECT 1"); // The end of an aborted transaction would report no error.
      }
      int vote = step.run();
      done = true;
      return vote;
    } catch (SQLException e) {
      throw XaErrors.ofEnding(reported(e));
    } finally {
      leave(open, done);
    }
  }

  /**
   * Gives the connection back to local transactions. If that fails it is closed, which rolls back
   * too, and changes nothing of what the branch has come to.
   */
  private void leave(Branch open, boolean isEnded) {
    branch = null;
    connection.setInBranch(false);
    try {
      if (!isEnded) {
        connection.rollback();
      }
      connection.setAutoCommit(open.autoCommit());
    } catch (SQLException e) {
      failures.accept(e);
      try {
        connection.close();
      } catch (SQLException closing) {
        failures.accept(closing);
      }
    }
  }

  @Override
  public synchronized void commit(Xid xid, boolean onePhase) throws XAException {
    BranchId id = BranchId.of(xid);
    if (onePhase) {
      int unused =
          complete(
              id,
              () -> {
                connection.commit();
                return XA_OK;
              });
    } else if (isOpen(id)) {
      throw XaErrors.of(XAException.XAER_PROTO, "the branch " + id.gid() + " is not prepared");
    } else {
      finish("COMMIT PREPARED " + id.literal());
    }
  }

  @Override
  public synchronized void rollback(Xid xid) throws XAException {
    BranchId id = BranchId.of(xid);
    if (isOpen(id)) {
      leave(Objects.requireNonNull(branch), false);
    } else {
      finish("ROLLBACK PREPARED " + id.literal());
    }
  }

  private void finish(String sql) throws XAException {
    try {
      if (branch == null) {
        onOwn(() -> connection.run(sql));
      } else {
        try (PhenixConnection other = connect.run()) {
          other.run(sql);
        }
      }
    } catch (SQLException e) {
      throw XaErrors.ofFinishing(e);
    }
  }

  /** Where an error aborts the transaction, one would be left open without auto-commit. */
  private void onOwn(Failures.Action statement) throws SQLException {
    try {
      statement.run();
    } catch (SQLException e) {
      if (!XaErrors.isInDoubt(e)
          && !"25001".equals(e.getSQLState())
          && !connection.getAutoCommit()) {
        connection.rollback();
      }
      throw reported(e);
    }
  }

  private SQLException reported(SQLException failure) {
    failures.accept(failure);
    return failure;
  }

  /** Returns all branches with TMSTARTRSCAN, and none without it. */
  @Override
  public synchronized Xid[] recover(int flags) throws XAException {
    if ((flags & ~(TMSTARTRSCAN | TMENDRSCAN)) != 0) {
      throw invalid(flags);
    } else if ((flags & TMSTARTRSCAN) == 0) {
      return new Xid[0];
    }
    try {
      if (connection.getAutoCommit()) {
        return preparedOn(connection);
      }
    } catch (SQLException e) {
      throw XaErrors.of(XAException.XAER_RMFAIL, reported(e));
    }
    try (PhenixConnection other = connect.run()) {
      return preparedOn(other);
    } catch (SQLException e) {
      throw XaErrors.of(XAException.XAER_RMFAIL, e);
    }
  }

  private static Xid[] preparedOn(PhenixConnection connection) throws SQLException {
    return connection.query("SELECT gid FROM pg_catalog.pg_prepared_xacts").stream()
        .map(row -> BranchId.parse(String.valueOf(row[0])))
        .filter(Objects::nonNull)
        .toArray(Xid[]::new);
  }

  /** The database makes no heuristic decisions, so there is nothing to forget. */
  @Override
  public void forget(Xid xid) throws XAException {
    throw XaErrors.of(XAException.XAER_NOTA, "the branch was not completed heuristically");
  }

  /** Two connections cannot share a branch, so a transaction manager must not join them. */
  @Override
  @SuppressWarnings("ReferenceEquality")
  public boolean isSameRM(XAResource other) {
    return other == this;
  }

  @Override
  public int getTransactionTimeout() {
    return 0;
  }

  /** The transaction manager's own timeout applies. */
  @Override
  public boolean setTransactionTimeout(int seconds) {
    return false;
  }
}

package io.phenixdb.sqltests.jdbc;

import static javax.transaction.xa.XAResource.TMENDRSCAN;
import static javax.transaction.xa.XAResource.TMFAIL;
import static javax.transaction.xa.XAResource.TMJOIN;
import static javax.transaction.xa.XAResource.TMNOFLAGS;
import static javax.transaction.xa.XAResource.TMRESUME;
import static javax.transaction.xa.XAResource.TMSTARTRSCAN;
import static javax.transaction.xa.XAResource.TMSUCCESS;
import static javax.transaction.xa.XAResource.TMSUSPEND;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.jdbc.PhenixXADataSource;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The XA contract of the driver. */
class XaTest extends BothUrls {
  private static final Xid ONE = new Id(1);
  private static final Xid TWO = new Id(2);

  private record Id(int number) implements Xid {
    @Override
    public int getFormatId() {
      return 7;
    }

    @Override
    public byte[] getGlobalTransactionId() {
      return new byte[] {-1, -2, (byte) number};
    }

    @Override
    public byte[] getBranchQualifier() {
      return new byte[0];
    }
  }

  /** A connection to an empty table. */
  private record Client(XAConnection physical, Connection sql, XAResource xa)
      implements AutoCloseable {
    static Client of(String url) throws SQLException {
      XAConnection physical = new PhenixXADataSource(url).getXAConnection();
      return new Client(physical, physical.getConnection(), physical.getXAResource());
    }

    void work(Xid xid, String statement) throws Exception {
      xa.start(xid, TMNOFLAGS);
      run(sql, statement);
      xa.end(xid, TMSUCCESS);
    }

    /** Returns the rows of the table, and deletes them. */
    List<String> take() throws SQLException {
      return query(sql, "DELETE FROM t RETURNING id").stream().sorted().toList();
    }

    @Override
    public void close() throws SQLException {
      physical.close();
    }
  }

  @Override
  List<String> schema() {
    return List.of(
        "CREATE TABLE t (id INT PRIMARY KEY, other INT REFERENCES t DEFERRABLE INITIALLY DEFERRED)");
  }

  private static void assertCode(int code, Executable call) {
    XAException failure = assertThrows(XAException.class, call);
    assertEquals(code, failure.errorCode, failure.getMessage());
  }

  @ParameterizedTest
  @MethodSource("urls")
  void anotherConnectionRecoversAndEndsPreparedBranches(String url) throws Exception {
    try (Client client = Client.of(url)) {
      client.work(ONE, "INSERT INTO t VALUES (1)");
      assertEquals(XAResource.XA_OK, client.xa.prepare(ONE));
      client.work(TWO, "INSERT INTO t VALUES (2)");
      assertEquals(XAResource.XA_OK, client.xa.prepare(TWO));
      assertTrue(client.sql.getAutoCommit());
      run(client.sql, "BEGIN; PREPARE TRANSACTION '7_not base64_'");
    }
    try (Client client = Client.of(url)) {
      Xid[] found = client.xa.recover(TMSTARTRSCAN);
      assertEquals(List.of(found), List.of(ONE, TWO));
      assertArrayEquals(ONE.getGlobalTransactionId(), found[0].getGlobalTransactionId());
      assertEquals(0, client.xa.recover(TMENDRSCAN).length);
      assertEquals(List.of("7_//4B_"), query(client.sql, "SELECT min(gid) FROM pg_prepared_xacts"));
      client.xa.commit(found[0], false);
      client.xa.rollback(TWO);
      assertCode(XAException.XAER_NOTA, () -> client.xa.commit(ONE, false));
      assertCode(XAException.XAER_NOTA, () -> client.xa.rollback(TWO));
      run(client.sql, "ROLLBACK PREPARED '7_not base64_'");
      assertEquals(List.of("1"), client.take());
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aBranchIsSuspendedJoinedAndCommittedInOnePhase(String url) throws Exception {
    try (Client client = Client.of(url)) {
      client.xa.start(ONE, TMNOFLAGS);
      run(client.sql, "INSERT INTO t VALUES (1)");
      client.xa.end(ONE, TMSUSPEND);
      assertCode(XAException.XAER_PROTO, () -> client.xa.start(TWO, TMNOFLAGS));
      assertCode(XAException.XAER_DUPID, () -> client.xa.start(ONE, TMNOFLAGS));
      assertCode(XAException.XAER_NOTA, () -> client.xa.start(TWO, TMRESUME));
      client.xa.start(ONE, TMRESUME);
      assertCode(XAException.XAER_PROTO, () -> client.xa.prepare(ONE));
      assertState("2D000", client.sql::commit);
      assertState("2D000", client.sql::rollback);
      assertState("2D000", () -> client.sql.setAutoCommit(true));
      client.sql.close(); // A pool hands the connection out once more.
      client.xa.end(ONE, TMSUCCESS);
      client.xa.start(ONE, TMJOIN);
      run(client.physical.getConnection(), "INSERT INTO t VALUES (2)");
      client.xa.end(ONE, TMSUCCESS);
      assertCode(XAException.XAER_PROTO, () -> client.xa.commit(ONE, false));
      client.xa.commit(ONE, true);
      assertCode(XAException.XAER_INVAL, () -> client.xa.start(ONE, TMFAIL));
    }
    try (Client client = Client.of(url)) {
      assertEquals(List.of("1", "2"), client.take());
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aReadOnlyConnectionVotesSo(String url) throws Exception {
    try (Client client = Client.of(url)) {
      client.sql.setReadOnly(true);
      client.work(ONE, "SELECT * FROM t");
      assertEquals(XAResource.XA_RDONLY, client.xa.prepare(ONE));
      assertEquals(0, client.xa.recover(TMSTARTRSCAN).length);
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aBranchThatCannotCommitSaysThatItIsRolledBack(String url) throws Exception {
    try (Client client = Client.of(url)) {
      client.work(ONE, "INSERT INTO t VALUES (1, 9)");
      assertCode(XAException.XA_RBINTEGRITY, () -> client.xa.prepare(ONE));
      client.work(ONE, "INSERT INTO t VALUES (1, 9)");
      assertCode(XAException.XA_RBINTEGRITY, () -> client.xa.commit(ONE, true));
      client.work(ONE, "CREATE TABLE u (id INT)");
      assertCode(XAException.XA_RBROLLBACK, () -> client.xa.prepare(ONE));
      client.xa.start(ONE, TMNOFLAGS);
      run(client.sql, "INSERT INTO t VALUES (1)");
      client.xa.end(ONE, TMFAIL);
      assertCode(XAException.XA_RBROLLBACK, () -> client.xa.prepare(ONE));
      client.work(ONE, "INSERT INTO t VALUES (1)");
      client.xa.rollback(ONE);
      assertEquals(List.of(), client.take());
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void anAbortedTransactionIsNeitherPreparedNorCommitted(String url) throws Exception {
    try (Client client =
        Client.of(url + (url.contains("//") ? "?" : ";") + "compatibility=postgresql")) {
      for (Executable end :
          List.<Executable>of(() -> client.xa.prepare(ONE), () -> client.xa.commit(ONE, true))) {
        client.xa.start(ONE, TMNOFLAGS);
        run(client.sql, "INSERT INTO t VALUES (1)");
        assertState("22012", () -> run(client.sql, "SELECT 1 / 0"));
        client.xa.end(ONE, TMSUCCESS);
        assertCode(XAException.XA_RBROLLBACK, end);
      }
      client.sql.setAutoCommit(false);
      assertCode(XAException.XAER_NOTA, () -> client.xa.rollback(ONE));
      assertEquals(List.of(), client.take());
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void recoveryStaysOutOfTheTransactionOfItsConnection(String url) throws Exception {
    try (Client client = Client.of(url)) {
      client.sql.setAutoCommit(false);
      for (Xid xid : List.of(ONE, TWO)) {
        client.work(xid, "INSERT INTO t VALUES (" + ((Id) xid).number() + ")");
        client.xa.prepare(xid);
      }
      assertEquals(2, client.xa.recover(TMSTARTRSCAN).length);
      client.xa.commit(ONE, false);
      client.work(ONE, "INSERT INTO t VALUES (3)");
      client.xa.commit(TWO, false);
      client.xa.rollback(ONE);
      assertFalse(client.sql.getAutoCommit());
      assertEquals(List.of("1", "2"), client.take());
      client.sql.commit();
    }
  }

  @Test
  void aLostConnectionIsNeverTakenForARollback() throws Exception {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory())) {
      List<Client> clients;
      try (PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0))) {
        String url = server.jdbcUrl();
        clients = List.of(Client.of(url), Client.of(url), Client.of(url));
        for (Client client : clients) {
          client.work(ONE, "SELECT 1");
        }
        clients.getLast().xa.prepare(ONE);
      }
      assertCode(XAException.XAER_RMFAIL, () -> clients.get(0).xa.prepare(ONE));
      assertCode(XAException.XAER_RMFAIL, () -> clients.get(1).xa.commit(ONE, true));
      XAResource last = clients.getLast().xa;
      assertCode(XAException.XAER_RMFAIL, () -> last.commit(ONE, false));
      assertCode(XAException.XAER_RMFAIL, () -> last.rollback(ONE));
      assertCode(XAException.XAER_RMFAIL, () -> last.recover(TMSTARTRSCAN));
      assertEquals(1, database.engine().twoPhaseCommit().list().size());
    }
  }
}

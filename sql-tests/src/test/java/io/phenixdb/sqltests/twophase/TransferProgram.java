package io.phenixdb.sqltests.twophase;

import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.arjuna.common.recoveryPropertyManager;
import com.arjuna.ats.arjuna.recovery.RecoveryManager;
import com.arjuna.ats.internal.arjuna.utils.UuidProcessId;
import com.arjuna.ats.internal.jta.recovery.arjunacore.XARecoveryModule;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import com.arjuna.ats.jta.recovery.XAResourceRecoveryHelper;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import io.phenixdb.jdbc.PhenixXADataSource;
import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;
import org.postgresql.xa.PGXADataSource;

/**
 * An application with Narayana that moves money between two databases until it is killed. It prints
 * the id of each transfer that Narayana has committed.
 *
 * <p>Its arguments are the folder of Narayana's log, the URLs of the databases, a seed, and the
 * number of this start. With the number 0 it only recovers, and ends when nothing is prepared.
 */
final class TransferProgram {
  static final int ACCOUNTS = 40;
  static final String COMMITTED = "committed ";

  private static final int THREADS = 4;
  private static final long RECONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private TransferProgram() {}

  public static void main(String[] arguments) throws Exception {
    configure(arguments[0]);
    XADataSource ours = source(arguments[1]);
    XADataSource theirs = source(arguments[2]);
    long seed = Long.parseLong(arguments[3]);
    long start = Long.parseLong(arguments[4]);
    RecoveryManager recovery = RecoveryManager.manager(RecoveryManager.DIRECT_MANAGEMENT);
    List<Recovered> resources = List.of(new Recovered(ours), new Recovered(theirs));
    resources.forEach(
        XARecoveryModule.getRegisteredXARecoveryModule()::addXAResourceRecoveryHelper);
    for (int thread = 0; start > 0 && thread < THREADS; thread++) {
      long firstId = (start * THREADS + thread) << Integer.SIZE;
      Thread.ofPlatform().start(() -> transfer(ours, theirs, new Random(seed + firstId), firstId));
    }
    while (start > 0 || !resources.stream().allMatch(Recovered::isEmpty)) {
      recovery.scan();
    }
    System.exit(0);
  }

  /** Narayana's defaults, but for its folder, its sockets and the pauses of its recovery. */
  private static void configure(String folder) throws Exception {
    BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class).setObjectStoreDir(folder);
    for (String store : List.of("communicationStore", "stateStore")) {
      BeanPopulator.getNamedInstance(ObjectStoreEnvironmentBean.class, store)
          .setObjectStoreDir(folder);
    }
    arjPropertyManager.getCoreEnvironmentBean().setNodeIdentifier("bank");
    arjPropertyManager.getCoreEnvironmentBean().setProcessImplementation(new UuidProcessId());
    arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
    recoveryPropertyManager.getRecoveryEnvironmentBean().setRecoveryListener(false);
    recoveryPropertyManager.getRecoveryEnvironmentBean().setRecoveryBackoffPeriod(1);
    jtaPropertyManager.getJTAEnvironmentBean().setXaRecoveryNodes(List.of("bank"));
    jtaPropertyManager.getJTAEnvironmentBean().setOrphanSafetyInterval(500);
  }

  private static XADataSource source(String url) {
    if (url.startsWith("jdbc:phenix:")) {
      return new PhenixXADataSource(url);
    }
    PGXADataSource source = new PGXADataSource();
    source.setUrl(url);
    return source;
  }

  /** An open connection, which a failure closes. */
  private record Link(XAConnection physical, Connection sql) implements AutoCloseable {
    static Link to(XADataSource source) throws SQLException {
      XAConnection physical = source.getXAConnection();
      return new Link(physical, physical.getConnection());
    }

    void book(long id, int account, int amount) throws SQLException {
      try (PreparedStatement update =
              sql.prepareStatement("UPDATE account SET balance = balance + ? WHERE id = ?");
          PreparedStatement insert =
              sql.prepareStatement("INSERT INTO transfer VALUES (?, ?, ?)")) {
        update.setInt(1, amount);
        update.setInt(2, account);
        update.executeUpdate();
        insert.setLong(1, id);
        insert.setInt(2, account);
        insert.setInt(3, amount);
        insert.executeUpdate();
      }
    }

    @Override
    public void close() throws SQLException {
      physical.close();
    }
  }

  private static void transfer(
      XADataSource ours, XADataSource theirs, Random random, long firstId) {
    TransactionManager manager = com.arjuna.ats.jta.TransactionManager.transactionManager();
    for (long id = firstId; ; id++) {
      try (Link one = Link.to(ours);
          Link other = Link.to(theirs)) {
        for (; ; id++) {
          transferOnce(manager, one, other, random, id);
          System.out.println(COMMITTED + id);
        }
      } catch (Exception e) {
        System.err.println("transfer " + id + ": " + e);
        LockSupport.parkNanos(RECONNECT_NANOS);
      }
    }
  }

  private static void transferOnce(
      TransactionManager manager, Link one, Link other, Random random, long id) throws Exception {
    int account = random.nextInt(ACCOUNTS);
    int amount = random.nextInt(-99, 100);
    manager.begin();
    try {
      // Either database is the first to be prepared and committed.
      for (Link link : random.nextBoolean() ? List.of(one, other) : List.of(other, one)) {
        if (!manager.getTransaction().enlistResource(link.physical().getXAResource())) {
          throw new SQLException("a database has refused the transaction");
        }
      }
      one.book(id, account, -amount);
      other.book(id, account, amount);
    } catch (Exception e) {
      manager.rollback();
      throw e;
    }
    manager.commit();
  }

  /** Gives each scan of the recovery a connection that works, if the database runs. */
  private static final class Recovered implements XAResourceRecoveryHelper {
    private final XADataSource source;
    private @Nullable Link link;

    Recovered(XADataSource source) {
      this.source = source;
    }

    @Override
    public boolean initialise(String parameter) {
      return true;
    }

    @Override
    public synchronized XAResource[] getXAResources() throws SQLException {
      if (link != null && (link.sql().isClosed() || !link.sql().isValid(0))) {
        Link broken = link;
        link = null;
        broken.close();
      }
      if (link == null) {
        link = Link.to(source);
      }
      return new XAResource[] {link.physical().getXAResource()};
    }

    boolean isEmpty() {
      try {
        return getXAResources()[0].recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN).length
            == 0;
      } catch (SQLException | XAException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}

package io.phenixdb.server.spi;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.Login;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import java.util.Map;
import java.util.function.Function;

/** Authenticates clients that send their credentials in HTTP or gRPC headers. Thread-safe. */
public final class HeaderLogin {
  private final Database main;
  private final Login login;

  /** The logins of a server with the given main database. */
  public HeaderLogin(Database main, Login login) {
    this.main = main;
    this.login = login;
  }

  /** An authenticated client and the database that it uses. Immutable. */
  public static final class Client {
    private final Database database;
    private final Function<Database, Session> connector;
    private final Map<String, String> settings;

    private Client(
        Database database, Function<Database, Session> connector, Map<String, String> settings) {
      this.database = database;
      this.connector = connector;
      this.settings = settings;
    }

    /** The database of its sessions. */
    public Database database() {
      return database;
    }

    /** The same client in another database; 3D000 for an unknown name. */
    public Client in(String name) {
      return new Client(database.sibling(name), connector, settings);
    }

    /** A new session with the client's settings. The caller closes it. */
    public Session connect() {
      Session session = connector.apply(database);
      try {
        settings.forEach(session::setOption);
        return session;
      } catch (RuntimeException e) {
        session.close();
        throw e;
      }
    }
  }

  /**
   * Checks the credentials of a client.
   *
   * @throws DatabaseException as {@link Login#authenticate}; 3D000 for an unknown database
   */
  public Client authenticate(SessionHeaders headers) {
    Identity identity = login.authenticateHeader(headers.authorization(), headers.database());
    return new Client(
        main.sibling(headers.database()),
        database -> database.connect(identity),
        headers.settings());
  }
}

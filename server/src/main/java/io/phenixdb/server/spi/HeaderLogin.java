package io.phenixdb.server.spi;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Login;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Authenticates clients that send their credentials in HTTP or gRPC headers. Thread-safe. */
public final class HeaderLogin {
  private static final String BASIC = "Basic ";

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

    /** The same client in another database; 3D000 if there is none of that name. */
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
   * @throws DatabaseException as {@link Login#check}; 3D000 for an unknown database
   */
  public Client authenticate(SessionHeaders headers) {
    String user = user(headers.authorization());
    return new Client(
        main.sibling(headers.database()), database -> database.connect(user), headers.settings());
  }

  /** Returns the user; empty for none, where the database needs no login. */
  private String user(@Nullable String authorization) {
    if (authorization == null) {
      login.check("", "");
      return "";
    }
    String credentials = "";
    if (authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
      try {
        byte[] decoded =
            Base64.getDecoder().decode(authorization.substring(BASIC.length()).strip());
        credentials = new String(decoded, StandardCharsets.UTF_8);
      } catch (IllegalArgumentException e) {
        credentials = "";
      }
    }
    int colon = credentials.indexOf(':');
    if (colon < 0) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION, "log in by HTTP Basic, with user and password");
    }
    String user = credentials.substring(0, colon);
    login.check(user, credentials.substring(colon + 1));
    return user;
  }
}

package io.phenixdb.planner.catalog.foreign;

import io.phenixdb.storage.catalog.ForeignServer;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * A server and the credentials that a user has for it.
 *
 * @param mapping null for a superuser without one, who connects with the URL alone
 */
public record ForeignLogin(ForeignServer server, ForeignServer.@Nullable UserMapping mapping) {
  /** How a user reaches a server; 42704 without a user mapping. */
  public static ForeignLogin of(ForeignServer server, String user, AccessControl access) {
    ForeignServer.UserMapping mapping =
        server.mappingFor(user.equals(AccessControl.NO_USER) ? access.founder() : user);
    if (mapping == null && !access.isSuperuser(user)) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT,
          "user \"%s\" has no user mapping for server \"%s\"; a superuser can CREATE USER MAPPING"
              .formatted(user, server.name()));
    }
    return new ForeignLogin(server, mapping);
  }

  /** The dialect of the server. */
  public SourceDialect dialect() {
    return SourceDialect.of(server.url());
  }
}

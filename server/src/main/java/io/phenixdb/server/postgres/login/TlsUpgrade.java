package io.phenixdb.server.postgres.login;

import java.io.IOException;

/** Upgrades a connection to TLS after the client's request has been accepted. */
@FunctionalInterface
public interface TlsUpgrade {
  /**
   * Shakes hands.
   *
   * @return the encrypted link, which closes the one that was given
   */
  ClientLink apply(ClientLink plain) throws IOException;
}

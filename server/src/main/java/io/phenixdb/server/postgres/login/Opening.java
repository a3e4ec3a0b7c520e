package io.phenixdb.server.postgres.login;

import java.util.Map;

/** The request with which a client opens a connection. */
public sealed interface Opening {

  /**
   * To run statements.
   *
   * @param link the connection as it is after TLS was agreed on
   * @param parameters what the client tells: user, database and settings
   * @param unknown options of the protocol that the client wants and this server does not know
   */
  record Session(
      ClientLink link,
      Map<String, String> parameters,
      int minorVersion,
      java.util.List<String> unknown)
      implements Opening {}

  /** To cancel what another connection runs, whose process and secret it names. */
  record Cancel(int process, int secret) implements Opening {}

  /** For nothing: it has ended. */
  record Nothing() implements Opening {}
}

package io.phenixdb.server.http;

/**
 * The interfaces that need an optional module.
 *
 * @param flightPort for Arrow Flight SQL: 0 for any free port, {@link ServerOptions#NO_PORT} for
 *     none
 * @param graphQl whether the main port serves {@code /graphql}
 */
public record OptionalInterfaces(int flightPort, boolean graphQl) {
  /** Neither of them. */
  public static final OptionalInterfaces NONE =
      new OptionalInterfaces(ServerOptions.NO_PORT, false);

  public OptionalInterfaces {
    if (flightPort < ServerOptions.NO_PORT || flightPort > 65_535) {
      throw new IllegalArgumentException(
          "port " + flightPort + " for Flight SQL is not between 0 and 65535");
    }
  }
}

package io.phenixdb.jdbc.wire;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The routing header of a request; see docs/formats/routing.md.
 *
 * @param clock the newest clock value that the connection has seen
 * @param catalogVersion the newest catalog version that it has seen, or -1
 * @param statement the prepared statement whose key is wanted, or 0
 * @param shard the shard whose nodes are wanted, or 0
 * @param session the state that the session takes over first, or null
 */
public record RouteRequest(
    Purpose purpose,
    long clock,
    long catalogVersion,
    int statement,
    int shard,
    @Nullable SessionImage session) {
  /** Why the request goes to this node. The order is part of the format. */
  public enum Purpose {
    /** No other node can run it. */
    REQUIRED,
    /** The statement's key selects the node, which may refuse. */
    BY_KEY,
    /** The driver asks which cluster the node belongs to. */
    GREETING
  }

  /** Appends the fields to a message. */
  public void write(WireOutput output) {
    output
        .putByte(purpose.ordinal())
        .putLong(clock)
        .putLong(catalogVersion)
        .putInt(statement)
        .putInt(shard);
    SessionImage.write(output, session);
  }

  /** Reads what {@link #write} wrote. */
  public static RouteRequest read(WireInput input) throws SQLException {
    int purpose = input.getByte();
    if (purpose < 0 || purpose >= Purpose.values().length) {
      throw WireInput.malformed("routing purpose " + purpose);
    }
    return new RouteRequest(
        Purpose.values()[purpose],
        input.getLong(),
        input.getLong(),
        input.getInt(),
        input.getInt(),
        SessionImage.read(input));
  }
}

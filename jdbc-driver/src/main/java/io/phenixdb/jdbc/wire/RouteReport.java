package io.phenixdb.jdbc.wire;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The routing header of a response; see docs/formats/routing.md.
 *
 * @param node the id of the node
 * @param members the peer address of each node by its id; empty except in a greeting
 * @param session null while the session cannot leave the node
 * @param staleMillis how stale the session's reads may be
 * @param key of the statement that was asked about, or null
 * @param ring the shard by the first position of each range; empty if the driver has this version
 * @param shards the nodes of the shard that was asked about, or of all shards with a ring
 */
public record RouteReport(
    String node,
    Map<String, String> members,
    long clock,
    long catalogVersion,
    @Nullable SessionImage session,
    boolean autoCommit,
    long staleMillis,
    @Nullable RoutingKey key,
    Map<Long, Integer> ring,
    List<Shard> shards) {
  /** The nodes of a shard. The leader is null if it is unknown. */
  public record Shard(int number, @Nullable String leader, List<String> replicas) {}

  /** Appends the fields to a message. */
  public void write(WireOutput output) {
    output.putText(node);
    SettingsCodec.writeProperties(output, members);
    output.putLong(clock).putLong(catalogVersion);
    SessionImage.write(output, session);
    output.putBoolean(autoCommit).putLong(staleMillis);
    RoutingKey.write(output, key);
    output.putInt(ring.size());
    ring.forEach((first, shard) -> output.putLong(first).putInt(shard));
    output.putInt(shards.size());
    for (Shard shard : shards) {
      output.putInt(shard.number()).putText(shard.leader()).putInt(shard.replicas().size());
      shard.replicas().forEach(output::putText);
    }
  }

  /** Reads what {@link #write} wrote. */
  public static RouteReport read(WireInput input) throws SQLException {
    return new RouteReport(
        input.getText(),
        SettingsCodec.readProperties(input),
        input.getLong(),
        input.getLong(),
        SessionImage.read(input),
        input.getBoolean(),
        input.getLong(),
        RoutingKey.read(input),
        readRing(input),
        readShards(input));
  }

  private static Map<Long, Integer> readRing(WireInput input) throws SQLException {
    Map<Long, Integer> ring = new HashMap<>();
    for (int left = input.getCount(12); left > 0; left--) {
      ring.put(input.getLong(), input.getInt());
    }
    return ring;
  }

  private static List<Shard> readShards(WireInput input) throws SQLException {
    List<Shard> shards = new ArrayList<>();
    for (int left = input.getCount(12); left > 0; left--) {
      int number = input.getInt();
      String leader = input.getNullableText();
      List<String> replicas = new ArrayList<>();
      for (int more = input.getCount(4); more > 0; more--) {
        replicas.add(input.getText());
      }
      shards.add(new Shard(number, leader, replicas));
    }
    return shards;
  }
}

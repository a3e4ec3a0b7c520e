package io.phenixdb.cluster;

import io.phenixdb.storage.runtime.protocol.Since;
import java.util.List;

/**
 * The status that a node reports to its peers.
 *
 * @param hasDatabase whether its directory holds a database
 * @param clusterId of the cluster whose database it has open, or an empty text
 * @param nodeId which node it is
 * @param follows whether it can take entries of the log
 * @param replica whether it is only to read along
 * @param nodes of the cluster, as far as it knows; none before it has the database open
 * @param version of what it exchanges with other nodes
 * @param term the latest Raft term that it knows; -1 before it has the database open
 * @param revision of the protocol, as {@link Since} counts
 */
record NodeStatus(
    boolean hasDatabase,
    String clusterId,
    String nodeId,
    boolean follows,
    boolean replica,
    NodeList nodes,
    int version,
    long term,
    int revision) {
  /**
   * Of this release. It rises with whatever an earlier one cannot read, in the log or in a copy.
   */
  static final int VERSION = 2;

  private static final String DATABASE = "database ";

  /** A node that has no database open. */
  static NodeStatus closed(boolean hasDatabase, String nodeId) {
    return new NodeStatus(
        hasDatabase, "", nodeId, false, false, new NodeList(List.of()), VERSION, -1, Since.CURRENT);
  }

  /** Reads what {@link #toString} writes; further words are those of later releases. */
  static NodeStatus of(String text) {
    String[] words = text.split(" ", -1);
    return new NodeStatus(
        text.startsWith(DATABASE + "true"),
        word(words, 2),
        word(words, 3),
        word(words, 4).equals("follows"),
        word(words, 5).equals("replica"),
        NodeList.parse(word(words, 6) + " " + word(words, 7)),
        word(words, 8).matches("\\d{1,9}") ? Integer.parseInt(word(words, 8)) : 1,
        word(words, 9).matches("\\d{1,18}") ? Long.parseLong(word(words, 9)) : -1,
        word(words, 10).matches("\\d{1,9}") ? Integer.parseInt(word(words, 10)) : 0);
  }

  /** Whether its database may hold what this release does not know. */
  boolean isNewer() {
    return version > VERSION;
  }

  /** Whether it takes part and has not seen a later term. */
  boolean isNotPast(long other) {
    return follows && term <= other;
  }

  private static String word(String[] words, int index) {
    return index < words.length ? words[index] : "";
  }

  @Override
  public String toString() {
    return String.join(
        " ",
        DATABASE + hasDatabase,
        clusterId,
        nodeId,
        follows ? "follows" : "stands",
        replica ? "replica" : "votes",
        nodes.toText(),
        Integer.toString(version),
        Long.toString(term),
        Integer.toString(revision));
  }
}

package io.phenixdb.jdbc.encryption;

import java.util.List;
import java.util.stream.Stream;

/**
 * The kinds of statement, by how their values can reach a column. Each kind lists the first words
 * of its statements. This is an allow list: a statement that no kind lists is {@link #UNKNOWN}.
 */
enum StatementKind {
  /** Queries and modifications, in which {@link StatementAnalysis} follows each value. */
  DATA(
      phrases(
          "(, select, with, values, table, insert into, update, delete from, merge into, describe,"
              + " desc")),

  /** Definitions, in which a value can reach a column only through the column's name. */
  DEFINITION(
      combinations(
          "create, alter",
          "table, view, materialized view, recursive view, index, vector index, fulltext index,"
              + " schema, database, sequence, type, domain, collation, tier, property graph, user,"
              + " role, policy, token, function, procedure, routine, aggregate, trigger, server,"
              + " foreign table, foreign data wrapper, operator class, extension, language,"
              + " statistics, default privileges, group, publication")),

  /** Statements that give no value to a column. */
  COMMAND(
      phrases(
          ";, drop, truncate, comment on, grant, revoke, reassign owned, alter system,"
              + " import foreign schema, refresh materialized view, delete history, begin,"
              + " start transaction, commit, end, rollback, abort, savepoint, release, lock, set,"
              + " reset, use, show, discard, deallocate, listen, unlisten, notify, checkpoint,"
              + " check database, analyze, analyse, vacuum, reindex, cluster, backup database,"
              + " backup verify, restore database, advance consumer, explain tier policy")),

  /** As safe as the statement in it. */
  EXPLAIN(phrases("explain")),

  /** As safe as the statement in it, unless that has a parameter for an encrypted column. */
  PREPARE(phrases("prepare")),

  /** Runs what PREPARE has accepted. */
  EXECUTE(phrases("execute")),

  /** Gives values to all columns of a table by position. */
  INSERT_HISTORY(phrases("insert history into")),

  /** Sends a value of a table's primary key. */
  OBSERVE(phrases("observe")),

  /** Sends the keys of vertices. */
  GRAPH_KEYS(phrases("entangle, traverse")),

  /** Sends arguments, which the procedure may store anywhere. */
  CALL(phrases("call")),

  /** Sends rows as text. */
  COPY(phrases("copy")),

  /** Any other statement. */
  UNKNOWN(Stream.empty());

  /** The words that may stand between CREATE and the kind of object. */
  private static final String[] MODIFIERS = {
    "or",
    "replace",
    "global",
    "local",
    "temporary",
    "temp",
    "unlogged",
    "unique",
    "constraint",
    "trusted",
    "procedural"
  };

  @SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
  private final List<List<String>> beginnings;

  StatementKind(Stream<String> phrases) {
    this.beginnings = phrases.map(phrase -> List.of(phrase.split(" ", -1))).toList();
  }

  private static Stream<String> phrases(String list) {
    return Stream.of(list.split(", ", -1));
  }

  private static Stream<String> combinations(String verbs, String objects) {
    return phrases(verbs).flatMap(verb -> phrases(objects).map(object -> verb + " " + object));
  }

  /** The kind of the statement that begins at a token. The longest beginning decides. */
  static StatementKind at(StatementTokens tokens, int start) {
    StatementKind found = UNKNOWN;
    int longest = 0;
    for (StatementKind kind : values()) {
      for (List<String> words : kind.beginnings) {
        if (words.size() > longest && begins(tokens, start, words)) {
          found = kind;
          longest = words.size();
        }
      }
    }
    return found;
  }

  private static boolean begins(StatementTokens tokens, int start, List<String> words) {
    int at = start;
    for (String word : words) {
      if (!tokens.text(at++).equals(word)) {
        return false;
      }
      while (word.equals("create") && tokens.is(at, MODIFIERS)) {
        at++;
      }
    }
    return true;
  }
}

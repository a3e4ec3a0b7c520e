package io.phenixdb.jdbc.encryption;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The sources of a statement's rows, and the ways in which it uses columns without naming them. It
 * errs on the side of finding such a use. Immutable.
 */
final class RowSources {
  private static final Set<String> NO_NAMES =
      Set.of(
          ("select values with set where join left right inner full cross natural asof on using group order having window limit offset fetch for"
                  + " returning union intersect except minus lateral only default of when tablesample")
              .split(" "));

  private final StatementTokens tokens;

  /** The tokens at which a source begins. */
  private final BitSet starts = new BitSet();

  /** The tokens that name a source or declare its alias. */
  private final BitSet declarations = new BitSet();

  /** The tables that each name or alias stands for; a subquery has an empty name. */
  private final Map<String, Set<String>> tables = new HashMap<>();

  /** The tables whose columns get other names by position. */
  private final Set<String> renamed = new HashSet<>();

  private boolean computed;

  RowSources(StatementTokens tokens) {
    this.tokens = tokens;
    if (tokens.is(0, "create", "alter", "drop", "grant", "revoke") && !tokens.has("select")) {
      return;
    }
    for (int at = 0; at < tokens.size(); at++) {
      if (startsSource(at)) {
        starts.set(at);
        read(at);
      }
      if (isCommonTable(at)) {
        computed = true;
        if (tokens.is(at - 2, ")")
            || (tokens.is(at - 1, "materialized")
                && tokens.is(tokens.is(at - 2, "not") ? at - 4 : at - 3, ")"))) {
          renamed.add("");
        }
      }
    }
  }

  private boolean isCommonTable(int at) {
    return tokens.is(at, "(") && tokens.is(at - 1, "as", "materialized");
  }

  private boolean startsSource(int at) {
    if (tokens.is(at - 1, ",")) {
      int opener = tokens.opener(at);
      return tokens.isIn(at, "from", "on")
          && (opener < 0
              || tokens.is(opener + 1, "select", "with", "update", "delete", "insert", "merge"));
    }
    if (tokens.is(at - 1, "using")) {
      return !(tokens.is(at, "(") && tokens.is(at + 2, ",", ")"));
    }
    return tokens.is(at - 1, "join", "lateral", "apply", "only", "update", "into")
        || (tokens.is(at - 1, "from") && !tokens.is(at - 2, "distinct"))
        || (tokens.is(at - 1, "(") && starts.get(at - 1));
  }

  private boolean isName(int at) {
    return tokens.isName(at) && !NO_NAMES.contains(tokens.text(at));
  }

  /** Reads a table, a function or a subquery, and its alias. */
  private void read(int start) {
    String table = "";
    int next = start;
    if (isName(start)) {
      next = tokens.endOfName(start) + 1;
      table = tokens.name(next - 1);
      declare(next - 1, table);
    } else if (!tokens.is(start, "(")) {
      return;
    }
    boolean target = tokens.is(start - 1, "into");
    if (tokens.is(next, "(") && !target) {
      computed = true;
      next = tokens.closer(next) + 1;
    }
    boolean modified =
        tokens.is(next, "for", "*") && !tokens.is(next + 1, "update", "share", "no", "key");
    // Behind FOR TIER, FOR SYSTEM_TIME and their like any name may be the alias.
    do {
      int alias = tokens.is(next, "as") ? next + 1 : next;
      if (isName(alias) && !tokens.is(alias - 1, "for")) {
        declare(alias, table);
        if (tokens.is(alias + 1, "(") && isName(alias + 2) && !target) {
          renamed.add(table);
        }
      }
      next = tokens.is(alias, "(") ? tokens.closer(alias) + 1 : alias + 1;
    } while (modified
        && !tokens.is(next, "", ",", ")", "where", "join", "on", "set", "group", "order"));
  }

  private void declare(int at, String table) {
    declarations.set(at);
    tables.computeIfAbsent(tokens.name(at), unused -> new HashSet<>()).add(table);
  }

  /** Whether a function or a subquery supplies rows, so that a column need not be a stored one. */
  boolean hasComputedRows() {
    return computed;
  }

  /** The names of the tables whose columns may be used by position or as a whole row. */
  Set<String> usedWithoutColumnNames() {
    Set<String> used = new HashSet<>(renamed);
    boolean nested = false;
    for (int at = 0; at < tokens.size(); at++) {
      if ((isStar(at) && isPositional(at))
          || (computed && tokens.is(at, "natural"))
          || tokens.name(at).contains("_populate_record")) {
        return tokens.names();
      }
      nested |=
          (isStar(at) && tokens.opener(at) >= 0)
              || (starts.get(at) && tokens.is(at - 1, "(") && isName(at));
      if (tokens.isName(at)
          && !declarations.get(at)
          && !tokens.is(at + 1, ".", "(")
          && !isCommonTable(at + 2)
          && !tokens.is(at - 1, "of", ".")
          && (!tokens.is(at - 1, "as") || tokens.is(at + 1, ")", "["))) {
        used.addAll(tables.getOrDefault(tokens.name(at), Set.of()));
      }
    }
    // A subquery with * passes on the columns of any table.
    if (nested && !used.isEmpty()) {
      return tokens.names();
    }
    used.remove("");
    return used;
  }

  /** Whether a token stands for all columns of a source. */
  private boolean isStar(int at) {
    return tokens.is(at, "*")
        ? tokens.is(at - 1, "select", "distinct", "all", ",", ".", "returning", "set", "insert")
            || tokens.is(at + 1, "from", ",")
        : tokens.is(at, "table")
            && (at == 0
                || tokens.is(
                    at - 1, "(", "union", "intersect", "except", "minus", "all", "distinct"));
  }

  /** Whether the columns of a star meet other values by their positions. */
  private boolean isPositional(int star) {
    int opener = tokens.opener(star);
    if (tokens.is(opener - 1, "exists", "count")) {
      return false;
    }
    return tokens.has("union", "intersect", "except", "minus")
        || !(tokens.isIn(star, "select", "returning") || tokens.is(star, "table"))
        || tokens.is(star - 2, ")")
        || (opener >= 0 && !starts.get(opener) && !isCommonTable(opener));
  }
}

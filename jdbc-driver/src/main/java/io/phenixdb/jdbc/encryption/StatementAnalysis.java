package io.phenixdb.jdbc.encryption;

import io.phenixdb.jdbc.encryption.EncryptedColumn.Mode;
import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which parameters of a statement are encrypted, and which results are decrypted. It works from an
 * allow-list: each mention of an encrypted column must have a form that sends no plaintext and
 * means the same on ciphertext. Any other fails with 0A000 before the statement is sent.
 */
final class StatementAnalysis {
  private static final String[] BEFORE_CONDITION = {
    "where", "and", "or", "not", "on", "having", "when", "("
  };
  private static final String[] AFTER_VALUE = {
    "",
    ";",
    ")",
    ",",
    "and",
    "or",
    "then",
    "from",
    "where",
    "group",
    "order",
    "limit",
    "offset",
    "fetch",
    "for",
    "returning",
    "join",
    "left",
    "right",
    "inner",
    "full",
    "cross",
    "when",
    "union",
    "intersect",
    "except",
    "having"
  };
  private static final String[] AFTER_ITEM = {"", ";", ",", "from"};
  private static final String[] BINARY_TYPES = {"bytea", "varbinary", "blob"};

  private final StatementTokens tokens;
  private final RowSources sources;
  private final Map<String, EncryptedColumn> columns;
  private final Map<Integer, EncryptedColumn> parameters = new HashMap<>();
  private final Set<Integer> vectorParameters = new HashSet<>();
  private final Map<String, EncryptedColumn> labels;
  private final StringBuilder sql = new StringBuilder();

  /** The tokens up to here are in {@link #sql}. */
  private int copied;

  StatementAnalysis(String text, Map<String, EncryptedColumn> columns, StatementForms forms)
      throws SQLException {
    this.tokens = new StatementTokens(text);
    this.sources = new RowSources(tokens);
    forms.check(tokens, sources);
    this.columns = columns;
    this.labels = new HashMap<>(columns);
    for (int at = 0; at < tokens.size(); ) {
      requireVisibleColumns(at);
      int end = startsSelectItem(at) ? selectItem(at) : at;
      if (end == at && columns.containsKey(tokens.name(at))) {
        end = mention(at, column(at));
      }
      at = Math.max(end, at + 1);
    }
    sql.append(tokens.source(copied, tokens.size()));
    requireNoneInPrepare();
  }

  /** EXECUTE gives the values of a prepared statement by position, so they are not encrypted. */
  private void requireNoneInPrepare() throws SQLException {
    boolean prepares = false;
    for (int at = 0; at < tokens.size(); at++) {
      if (at == 0 || tokens.is(at - 1, ";")) {
        prepares = StatementKind.at(tokens, at) == StatementKind.PREPARE;
      }
      EncryptedColumn column = tokens.is(at, "?") ? parameters.get(tokens.parameter(at)) : null;
      if (prepares && column != null) {
        throw refused(column, "cannot take a parameter of PREPARE; use a PreparedStatement");
      }
    }
  }

  /** The text for the server. */
  String sql() {
    return sql.toString();
  }

  /** By the numbers of the parameters. */
  Map<Integer, EncryptedColumn> parameters() {
    return parameters;
  }

  int parameterCount() {
    return tokens.parameterCount();
  }

  /** Whether a parameter is the plain vector of an inner product. */
  boolean isVector(int parameter) {
    return vectorParameters.contains(parameter);
  }

  /**
   * How a binary result column is encrypted, or null.
   *
   * @throws SQLException 0A000 if the statement sorts or compares it without naming it
   */
  @Nullable EncryptedColumn result(String label) throws SQLException {
    EncryptedColumn column = labels.get(label.toLowerCase(Locale.ROOT));
    for (int at = 0; column != null && at < tokens.size(); at++) {
      boolean positional =
          tokens.is(at - 1, "by", ",")
              && (tokens.isNumber(at) || tokens.is(at, "all"))
              && tokens.opener(at) < 0;
      boolean compares =
          (positional && tokens.isIn(at, "group"))
              || (tokens.is(at, "distinct") && tokens.is(at - 1, "select"));
      if ((positional && tokens.isIn(at, "order"))
          || tokens.is(at, "union", "intersect", "except")
          || (compares && column.mode() != Mode.DETERMINISTIC)) {
        throw refused(
            column,
            "cannot be in a result that is ordered by position, made distinct or combined with another");
      }
    }
    return column;
  }

  private EncryptedColumn column(int at) {
    return Objects.requireNonNull(columns.get(tokens.name(at)));
  }

  /** Refuses statements that could reach an encrypted column without a name that is seen here. */
  private void requireVisibleColumns(int at) throws SQLException {
    boolean inserts =
        tokens.is(at, "insert", "upsert")
            && (tokens.is(at + 1, "into") || tokens.is(at - 1, "then"));
    int list = tokens.is(at + 1, "into") ? tokens.endOfName(at + 2) + 1 : at + 1;
    list += tokens.is(list, "as") ? 2 : 0;
    if (inserts
        && !tokens.is(list, "default")
        && (!tokens.is(list, "(")
            || tokens.is(list + 1, "select", "values", "with", "table", "("))) {
      throw SqlErrors.of("0A000", "with encryptedColumns, INSERT must list its columns");
    }

    if (tokens.text(at).startsWith("$")
        || (tokens.text(at).startsWith("'") && tokens.is(at - 1, "do", "as"))) {
      for (String word : tokens.text(at).split("[^\\p{L}\\d_]+", -1)) {
        EncryptedColumn column = columns.get(word);
        if (column != null) {
          throw refused(column, "cannot be used in the body of a routine");
        }
      }
    }
  }

  private boolean startsSelectItem(int at) {
    return tokens.opener(at) < 0
        && tokens.isIn(at, "select", "returning")
        && tokens.is(at - 1, "select", "distinct", "returning", ",")
        && (tokens.isIn(at, "returning") || tokens.is(0, "select", "with", "explain"));
  }

  /** Takes a column or a linear form with its alias; returns the token behind it. */
  private int selectItem(int start) throws SQLException {
    int last = tokens.endOfName(start);
    LinearForm form = LinearForm.at(tokens, columns, start);
    if (form != null && form.end() == last + 1) {
      form = null;
    }
    if (form == null && !columns.containsKey(tokens.name(last))) {
      return start;
    }
    int end = form == null ? last + 1 : form.end();
    int alias = tokens.is(end, "as") ? end + 1 : end;
    boolean named = !tokens.is(end, AFTER_ITEM);
    if (named && !(tokens.isName(alias) && tokens.is(alias + 1, AFTER_ITEM))) {
      return start;
    }
    EncryptedColumn column = form == null ? column(last) : form.result();
    String label =
        named ? tokens.name(alias) : form == null ? column.name() : "encrypted_" + labels.size();
    if (form != null) {
      sql.append(tokens.source(copied, start))
          .append(form.sql())
          .append(named ? " " : " AS " + label + " ");
      copied = end;
      vectorParameters.addAll(form.vectorParameters());
    }
    if (!column.equals(labels.computeIfAbsent(label, unused -> column))
        || (named && !columns.containsKey(label) && isUsedAfter(alias))) {
      throw refused(column, "needs an alias that the statement uses for nothing else");
    }
    return named ? alias + 1 : end;
  }

  private boolean isUsedAfter(int alias) {
    return IntStream.range(alias + 1, tokens.size())
        .anyMatch(at -> tokens.name(at).equals(tokens.name(alias)));
  }

  /** Checks a mention outside of a select item; returns the token behind what it has checked. */
  private int mention(int at, EncryptedColumn column) throws SQLException {
    int before = tokens.startOfName(at) - 1;
    int opener = tokens.opener(at);
    boolean listed = opener >= 0 && tokens.is(before, "(", ",") && tokens.is(at + 1, ")", ",");
    if (listed && (tokens.is(opener - 1, "insert") || tokens.is(targetStart(opener) - 1, "into"))) {
      inserted(at, column);
      return at;
    }
    if (tokens.isIn(at, "set") && tokens.is(before, "set", ",") && tokens.is(at + 1, "=")) {
      return value(at + 2, column);
    }
    boolean counted = tokens.is(opener - 1, "count") && tokens.is(at + 1, ")");
    boolean tested =
        tokens.is(before, BEFORE_CONDITION)
            && tokens.is(at + 1, "is")
            && tokens.is(tokens.is(at + 2, "not") ? at + 3 : at + 2, "null");
    if (tested || (counted && before == opener) || isDefinition(at, column)) {
      return at;
    }
    if (column.mode() == Mode.DETERMINISTIC) {
      boolean key =
          listed
              && (tokens.is(opener - 1, "key", "unique", "conflict", "using")
                  || (tokens.is(0, "create")
                      && tokens.is(targetStart(opener) - 1, "on", "references")));
      boolean grouped =
          tokens.isIn(at, "group")
              && tokens.is(before, "by", ",")
              && opener < 0
              && tokens.is(at + 1, AFTER_VALUE);
      if (key && tokens.is(opener - 1, "using")) {
        requireStoredRows(column);
      }
      if (key || grouped || (counted && tokens.is(before, "distinct") && before == opener + 1)) {
        return at;
      }
      if (tokens.is(before, BEFORE_CONDITION)) {
        return comparison(at + 1, column);
      }
    }
    throw unsupported(column);
  }

  /** The first token of the table whose list of columns begins at a parenthesis. */
  private int targetStart(int opener) {
    return tokens.startOfName(tokens.is(opener - 2, "as") ? opener - 3 : opener - 1);
  }

  private void inserted(int at, EncryptedColumn column) throws SQLException {
    int position = tokens.items(tokens.opener(at)).indexOf(at);
    int row = tokens.closer(tokens.opener(at)) + 1;
    if (position < 0 || !tokens.is(row, "values")) {
      throw refused(column, "can be inserted only by VALUES");
    }
    do {
      List<Integer> values = tokens.is(row + 1, "(") ? tokens.items(row + 1) : List.of();
      if (position >= values.size()) {
        throw refused(column, "has no value in a row of VALUES");
      }
      value(values.get(position), column);
      row = tokens.closer(row + 1) + 1;
    } while (tokens.is(row, ","));
    if (tokens.is(row, "union", "intersect", "except")) {
      throw refused(column, "can be inserted only by VALUES");
    }
  }

  private int comparison(int at, EncryptedColumn column) throws SQLException {
    int list = tokens.is(at, "not") ? at + 2 : at + 1;
    if (tokens.is(list - 1, "in") && tokens.is(list, "(")) {
      int end = list;
      do {
        end = value(end + 1, column);
      } while (tokens.is(end, ","));
      return end;
    }
    String operator = tokens.text(at) + tokens.text(at + 1);
    if (operator.equals("<>") || operator.equals("!=")) {
      return value(at + 2, column);
    }
    if (!tokens.is(at, "=")) {
      throw unsupported(column);
    }
    return value(at + 1, column);
  }

  /** Takes a parameter, NULL or a column of the same name; returns the token behind it. */
  private int value(int at, EncryptedColumn column) throws SQLException {
    int last = tokens.endOfName(at);
    if (!(tokens.is(at, "?", "null") || tokens.name(last).equals(column.name()))
        || !tokens.is(last + 1, AFTER_VALUE)) {
      throw refused(
          column,
          "takes only a parameter (?), NULL or a column of the same name; the server would see any other value");
    }
    if (tokens.is(at, "?")) {
      parameters.put(tokens.parameter(at), column);
    } else if (!tokens.is(at, "null")) {
      requireStoredRows(column);
    }
    return last + 1;
  }

  /** Another column of the same name holds ciphertext only if it is that of a table. */
  private void requireStoredRows(EncryptedColumn column) throws SQLException {
    if (sources.hasComputedRows()) {
      throw refused(
          column,
          "cannot meet another column in a statement with WITH, or with a function or a subquery in FROM, which could supply plaintext");
    }
  }

  /** Whether DDL drops the column, or declares it as binary without a value of the server's. */
  private boolean isDefinition(int at, EncryptedColumn column) {
    if (!tokens.is(0, "create", "alter") || sources.hasComputedRows()) {
      return false;
    }
    for (int next = at + 1;
        next < tokens.size() && tokens.opener(next) >= tokens.opener(at) && !tokens.is(next, ",");
        next++) {
      if (tokens.is(next, "default", "generated")
          || (tokens.is(next, "unique", "primary", "references")
              && column.mode() != Mode.DETERMINISTIC)) {
        return false;
      }
    }
    return tokens.is(at + 1, BINARY_TYPES)
        || tokens.is(tokens.is(at - 1, "column") ? at - 2 : at - 1, "drop");
  }

  private static SQLException unsupported(EncryptedColumn column) {
    String more =
        switch (column.mode()) {
          case RANDOMIZED -> "";
          case DETERMINISTIC -> ", grouped, or compared as column = ?";
          case ADDITIVE ->
              ", or used in SUM, linear forms and INNER_PRODUCT in the outermost select list";
        };
    return refused(
        column, "can only be declared as BYTEA, stored, selected, counted, tested for NULL" + more);
  }

  private static SQLException refused(EncryptedColumn column, String rule) {
    return SqlErrors.of("0A000", "the encrypted column " + column.name() + " " + rule);
  }
}

package io.phenixdb.jdbc.encryption;

import io.phenixdb.jdbc.encryption.EncryptedColumn.Mode;
import io.phenixdb.jdbc.encryption.EncryptedColumn.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An item of a select list that the server can compute on additive columns, and the calls that do.
 *
 * <pre>
 * item   = form | SUM(form)
 * form   = [-] term {(+ | -) term}
 * term   = [factor *] column [* factor] | INNER_PRODUCT(column, vector)
 * factor = number | ? | a plain column
 * </pre>
 */
final class LinearForm {
  private final StatementTokens tokens;
  private final Map<String, EncryptedColumn> columns;
  private final List<Integer> vectorParameters = new ArrayList<>();
  private int at;
  private boolean valid = true;
  private @Nullable EncryptedColumn result;
  private String sql = "";

  private LinearForm(StatementTokens tokens, Map<String, EncryptedColumn> columns, int start) {
    this.tokens = tokens;
    this.columns = columns;
    this.at = start;
  }

  /** The form that begins at a token, or null. */
  static @Nullable LinearForm at(
      StatementTokens tokens, Map<String, EncryptedColumn> columns, int start) {
    LinearForm form = new LinearForm(tokens, columns, start);
    if (form.take("sum")) {
      form.expect("(");
      form.sql = "PAILLIER_SUM(" + form.form() + ")";
      form.expect(")");
    } else {
      form.sql = form.form();
    }
    return form.valid ? form : null;
  }

  /** What the server runs in its place. Parameters keep their order. */
  String sql() {
    return sql;
  }

  /** The token behind it. */
  int end() {
    return at;
  }

  EncryptedColumn result() {
    return Objects.requireNonNull(result);
  }

  /** The numbers of the parameters that are plain vectors. */
  List<Integer> vectorParameters() {
    return vectorParameters;
  }

  private String form() {
    String form = term(take("-"));
    while (valid && tokens.is(at, "+", "-")) {
      form = "PAILLIER_ADD(" + form + ", " + term(tokens.is(at++, "-")) + ")";
    }
    return form;
  }

  private String term(boolean negative) {
    String term;
    if (take("inner_product")) {
      expect("(");
      String column = column(true);
      expect(",");
      valid &= tokens.is(at, "?") || tokens.text(at).startsWith("'");
      if (tokens.is(at, "?")) {
        vectorParameters.add(tokens.parameter(at));
      }
      term = "PAILLIER_DOT(" + column + ", " + asText(at++, at) + ")";
      expect(")");
    } else if (isEncrypted()) {
      term = column(false);
      term = take("*") ? scaled(term, factor()) : term;
    } else {
      String factor = factor();
      expect("*");
      term = scaled(column(false), factor);
    }
    return negative ? scaled(term, "'-1'") : term;
  }

  private static String scaled(String term, String factor) {
    return "PAILLIER_SCALE(" + term + ", " + factor + ")";
  }

  private String factor() {
    valid &= !isEncrypted() && (tokens.is(at, "?") || tokens.isNumber(at) || tokens.isName(at));
    return asText(at, skipName());
  }

  private String asText(int from, int to) {
    return "CAST(" + tokens.source(from, to) + " AS VARCHAR)";
  }

  private String column(boolean inInnerProduct) {
    EncryptedColumn column = columns.get(tokens.name(tokens.endOfName(at)));
    if (column == null
        || column.mode() != Mode.ADDITIVE
        || (inInnerProduct && column.type() != Type.VECTOR)) {
      valid = false;
    } else {
      Type type = inInnerProduct ? Type.NUMBER : column.type();
      valid &= result == null || result.type() == type;
      result = new EncryptedColumn(column.name(), Mode.ADDITIVE, type);
    }
    return tokens.source(at, skipName());
  }

  private boolean isEncrypted() {
    return columns.containsKey(tokens.name(tokens.endOfName(at)));
  }

  private int skipName() {
    at = tokens.endOfName(at) + 1;
    return at;
  }

  private boolean take(String token) {
    boolean there = tokens.is(at, token);
    at += there ? 1 : 0;
    return there;
  }

  private void expect(String token) {
    valid &= take(token);
  }
}

package io.phenixdb.storage.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads PostgreSQL's {@code to_tsquery}: {@code word & (other | start:*) & !third <-> fourth}. Not
 * binds closest, then what follows, and, or. Stop words are left out, and the operators with them.
 */
final class OperatorQueryReader {
  private static final Pattern DISTANCE = Pattern.compile("<(-|\\d{1,5})>");
  private static final Pattern WORD = Pattern.compile("'((?:[^']++|'')*+)'|[^\\s&|!()<:']+");
  private static final Pattern SUFFIX = Pattern.compile(":([A-Za-z*]*)");

  private final String text;
  private final QueryWords words;
  private int at;

  OperatorQueryReader(String text, QueryWords words) {
    this.text = text;
    this.words = words;
  }

  @Nullable TextQuery read() {
    skipBlanks();
    if (at == text.length()) {
      return null;
    }
    TextQuery query = alternatives(0);
    if (at < text.length()) {
      throw syntax("there is no operator before \"" + text.substring(at) + "\"");
    }
    return query;
  }

  private @Nullable TextQuery alternatives(int depth) {
    List<TextQuery> parts = new ArrayList<>();
    do {
      add(parts, conjunction(depth));
    } while (take('|'));
    return parts.isEmpty() ? null : TextQuery.any(parts);
  }

  private @Nullable TextQuery conjunction(int depth) {
    List<TextQuery> parts = new ArrayList<>();
    do {
      add(parts, sequence(depth));
    } while (take('&'));
    return parts.isEmpty() ? null : TextQuery.all(parts);
  }

  private static void add(List<TextQuery> parts, @Nullable TextQuery part) {
    if (part != null) {
      parts.add(part);
    }
  }

  /** Operands with {@code <->} or {@code <N>} between them. */
  private @Nullable TextQuery sequence(int depth) {
    TextQuery first = negation(depth);
    Matcher distance = DISTANCE.matcher(text);
    if (!distance.region(at, text.length()).lookingAt()) {
      return first;
    }
    List<String> sequence = new ArrayList<>();
    List<Integer> positions = new ArrayList<>();
    int position = 0;
    append(first, position, sequence, positions);
    while (distance.region(at, text.length()).lookingAt()) {
      at = distance.end();
      skipBlanks();
      position += distance.group(1).equals("-") ? 1 : Integer.parseInt(distance.group(1));
      append(negation(depth), position, sequence, positions);
    }
    return QueryWords.phrase(sequence, positions);
  }

  private static void append(
      @Nullable TextQuery part, int position, List<String> sequence, List<Integer> positions) {
    switch (part) {
      case null -> {}
      case TextQuery.Word word -> {
        sequence.add(word.word());
        positions.add(position);
      }
      case TextQuery.Phrase phrase -> {
        for (int i = 0; i < phrase.words().size(); i++) {
          sequence.add(phrase.words().get(i));
          positions.add(position + phrase.offsets().get(i));
        }
      }
      case TextQuery.Prefix p -> throw notInSequence();
      case TextQuery.Variants v -> throw notInSequence();
      case TextQuery.Every e -> throw notInSequence();
      case TextQuery.Clauses c -> throw notInSequence();
    }
  }

  private static DatabaseException notInSequence() {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "beside <-> in a text query there can be words alone, without :*, !, & and |");
  }

  private @Nullable TextQuery negation(int depth) {
    if (take('!')) {
      BooleanQueryReader.requireNesting(depth + 1);
      TextQuery negated = negation(depth + 1);
      return negated == null
          ? null
          : new TextQuery.Clauses(List.of(new TextQuery.Every()), List.of(), List.of(negated));
    }
    if (take('(')) {
      BooleanQueryReader.requireNesting(depth + 1);
      TextQuery group = alternatives(depth + 1);
      if (!take(')')) {
        throw syntax("a parenthesis is not closed");
      }
      return group;
    }
    return word();
  }

  private @Nullable TextQuery word() {
    Matcher word = WORD.matcher(text).region(at, text.length());
    if (!word.lookingAt()) {
      throw syntax(
          at == text.length()
              ? "it ends where a word is expected"
              : "there is no word before \"" + text.substring(at) + "\"");
    }
    at = word.end();
    String quoted = word.group(1);
    String piece = quoted == null ? word.group() : quoted.replace("''", "'");
    boolean prefix = false;
    Matcher suffix = SUFFIX.matcher(text).region(at, text.length());
    if (suffix.lookingAt()) {
      at = suffix.end();
      if (!suffix.group(1).equals("*")) {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "words of texts have no weights: leave out \"" + suffix.group() + "\" in the query");
      }
      prefix = true;
    }
    skipBlanks();
    return prefix ? words.prefix(piece) : words.phrase(piece);
  }

  private boolean take(char wanted) {
    if (at < text.length() && text.charAt(at) == wanted) {
      at++;
      skipBlanks();
      return true;
    }
    return false;
  }

  private void skipBlanks() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
  }

  private DatabaseException syntax(String what) {
    return new DatabaseException(
        SqlState.SYNTAX_ERROR,
        "syntax error in the text query \""
            + text
            + "\": "
            + what
            + "; websearch_to_tsquery takes every text");
  }
}

package io.phenixdb.storage.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes queries of what users type. Stateless. */
public final class QueryReader {
  /** A phrase, which may lack its end, or what stands between blanks, with a sign or without. */
  private static final Pattern WEB_PART = Pattern.compile("(-?)(?:\"([^\"]*)\"?|([^\\s\"]+))");

  private QueryReader() {}

  /**
   * The query of a text.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 42601 when it breaks the rules of {@link
   *     QueryMode#OPERATORS}; the other modes take every text. 54000 when it has too many words or
   *     parentheses.
   */
  public static TextQuery read(QueryMode mode, String text, TextAnalyzer analyzer) {
    return read(new QueryText(mode, text), analyzer);
  }

  /** The same with its typing errors and synonyms. */
  public static TextQuery read(QueryText given, TextAnalyzer analyzer) {
    String text = given.text();
    QueryWords words = new QueryWords(given, given.mode() == QueryMode.LEXEMES ? null : analyzer);
    TextQuery query =
        switch (given.mode()) {
          case NATURAL -> words.any(text);
          case BOOLEAN -> new BooleanQueryReader(text, words).read();
          case PLAIN -> words.all(text);
          case PHRASE -> words.phrase(text);
          case WEB -> web(text, words);
          case OPERATORS, LEXEMES -> new OperatorQueryReader(text, words).read();
        };
    return query == null ? TextQuery.NOTHING : query;
  }

  private static @Nullable TextQuery web(String text, QueryWords words) {
    List<TextQuery> alternatives = new ArrayList<>();
    List<TextQuery> must = new ArrayList<>();
    List<TextQuery> mustNot = new ArrayList<>();
    Matcher parts = WEB_PART.matcher(text);
    while (parts.find()) {
      String word = parts.group(3);
      if ("or".equalsIgnoreCase(word) && parts.group(1).isEmpty()) {
        addGroup(must, mustNot, alternatives);
        continue;
      }
      TextQuery part = words.phrase(word == null ? parts.group(2) : word);
      if (part != null) {
        (parts.group(1).isEmpty() ? must : mustNot).add(part);
      }
    }
    addGroup(must, mustNot, alternatives);
    return alternatives.isEmpty() ? null : TextQuery.any(alternatives);
  }

  private static void addGroup(
      List<TextQuery> must, List<TextQuery> mustNot, List<TextQuery> alternatives) {
    if (!mustNot.isEmpty()) {
      alternatives.add(
          new TextQuery.Clauses(
              must.isEmpty() ? List.of(new TextQuery.Every()) : must, List.of(), mustNot));
    } else if (!must.isEmpty()) {
      alternatives.add(TextQuery.all(List.copyOf(must)));
    }
    must.clear();
    mustNot.clear();
  }
}

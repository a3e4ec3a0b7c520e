package io.phenixdb.storage.index.text;

/** Makes queries of what users type. Stateless. */
public final class QueryReader {
  private QueryReader() {}

  /**
   * Reads a query, with its typing errors and synonyms.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 42601 when it breaks the rules of {@link
   *     QueryMode#OPERATORS}; the other modes take every text. 54000 when it has too many words or
   *     parentheses.
   */
  public static TextQuery read(QueryText given, TextAnalyzer analyzer) {
    String text = given.text();
    QueryWords words = new QueryWords(given, analyzer);
    TextQuery query =
        switch (given.mode()) {
          case NATURAL -> words.any(text);
          case BOOLEAN -> new BooleanQueryReader(text, words).read();
          case PLAIN -> IndexQueries.of(TsQueries.plain(text, analyzer));
          case PHRASE -> IndexQueries.of(TsQueries.phrase(text, analyzer));
          case WEB -> IndexQueries.of(TsQueries.web(text, analyzer));
          case OPERATORS -> IndexQueries.of(TsQueries.withOperators(text, analyzer));
          case LEXEMES ->
              analyzer.hasMarkedTerms()
                  ? IndexQueries.amongMarkedTerms(TsQueries.read(text))
                  : IndexQueries.of(TsQueries.read(text));
        };
    return query == null ? TextQuery.NOTHING : query;
  }
}

package io.phenixdb.storage.index.text;

import io.phenixdb.storage.index.text.analysis.MarkedTerms;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns a {@link TsQuery} into what a full-text index can search for. The index stores no weight
 * classes, and supports only phrases of plain words. For other queries it finds a superset of the
 * matching texts, which the caller has to check. Stateless.
 */
public final class IndexQueries {
  private static final TextQuery EVERY = new TextQuery.Every();

  private IndexQueries() {}

  /** A query that finds at least the texts that match; exactly those if it {@link #isExact}. */
  public static TextQuery of(TsQuery query) {
    return switch (query) {
      case TsQuery.Empty _ -> TextQuery.NOTHING;
      case TsQuery.Lexeme lexeme -> word(lexeme);
      case TsQuery.Not _, TsQuery.And _ -> conjunction(query);
      case TsQuery.Or _ ->
          TextQuery.any(operands(query, TsQuery.Or.class).stream().map(IndexQueries::of).toList());
      case TsQuery.Follows phrase -> isExact(phrase) ? phrase(phrase) : wordsOf(phrase);
    };
  }

  /** The same for an index in which some rows have their lexemes as {@link MarkedTerms}. */
  static TextQuery amongMarkedTerms(TsQuery query) {
    // No text has a lexeme with a mark, and none has one with a blank.
    TsQuery unmarked =
        query.withLexemes(lexeme -> lexeme.withWord(lexeme.word().replace(MarkedTerms.MARK, ' ')));
    TsQuery marked =
        unmarked.withLexemes(lexeme -> lexeme.withWord(MarkedTerms.lexeme(lexeme.word())));
    TextQuery own = new TextQuery.Word(MarkedTerms.OWN_LEXEMES);
    return TextQuery.any(
        List.of(
            new TextQuery.Clauses(List.of(of(unmarked)), List.of(), List.of(own)),
            TextQuery.all(List.of(own, of(marked)))));
  }

  /**
   * A query for which an index finds the texts that have the required words anywhere. It asks for a
   * weight class, so {@link #of} drops its distances and negations.
   */
  public static TsQuery relaxed(TsQuery query) {
    return query.withLexemes(lexeme -> new TsQuery.Lexeme(lexeme.word(), lexeme.prefix(), "D"));
  }

  /** Whether the index finds no text that does not match. */
  static boolean isExact(TsQuery query) {
    return switch (query) {
      case TsQuery.Empty _ -> true;
      case TsQuery.Lexeme lexeme -> lexeme.classes().isEmpty();
      case TsQuery.Not not -> isExact(not.operand());
      case TsQuery.Follows phrase -> isPlainPhrase(phrase);
      case TsQuery.Binary operator -> isExact(operator.left()) && isExact(operator.right());
    };
  }

  private static boolean isPlainPhrase(TsQuery query) {
    return query instanceof TsQuery.Follows phrase
        ? phrase.distance() > 0 && isPlainPhrase(phrase.left()) && isPlainPhrase(phrase.right())
        : query instanceof TsQuery.Lexeme lexeme && !lexeme.prefix() && lexeme.classes().isEmpty();
  }

  private static TextQuery word(TsQuery.Lexeme lexeme) {
    return lexeme.prefix()
        ? new TextQuery.Prefix(lexeme.word())
        : new TextQuery.Word(lexeme.word());
  }

  private static TextQuery conjunction(TsQuery query) {
    List<TextQuery> must = new ArrayList<>();
    List<TextQuery> mustNot = new ArrayList<>();
    for (TsQuery operand : operands(query, TsQuery.And.class)) {
      if (!(operand instanceof TsQuery.Not not)) {
        must.add(of(operand));
      } else if (isExact(not)) {
        mustNot.add(of(not.operand()));
      }
    }
    return new TextQuery.Clauses(must.isEmpty() ? List.of(EVERY) : must, List.of(), mustNot);
  }

  /** The operands of a chain of one operator. */
  private static List<TsQuery> operands(TsQuery query, Class<? extends TsQuery.Binary> operator) {
    if (!operator.isInstance(query)) {
      return new ArrayList<>(List.of(query));
    }
    List<TsQuery> all = operands(operator.cast(query).left(), operator);
    all.addAll(operands(operator.cast(query).right(), operator));
    return all;
  }

  private static TextQuery phrase(TsQuery.Follows phrase) {
    List<Integer> offsets = new ArrayList<>();
    place(phrase, 0, offsets);
    return new TextQuery.Phrase(
        phrase.lexemes().stream().map(TsQuery.Lexeme::word).toList(), offsets);
  }

  /** Adds the offsets of the words of a part that starts at one. */
  private static void place(TsQuery part, int start, List<Integer> offsets) {
    if (part instanceof TsQuery.Follows phrase) {
      place(phrase.left(), start, offsets);
      place(phrase.right(), offsets.getLast() + phrase.distance(), offsets);
    } else {
      offsets.add(start);
    }
  }

  /** The words that a part of a phrase needs; a negated word may stand elsewhere in the text. */
  private static TextQuery wordsOf(TsQuery part) {
    return switch (part) {
      case TsQuery.Lexeme lexeme -> word(lexeme);
      case TsQuery.Not _, TsQuery.Empty _ ->
          new TextQuery.Clauses(List.of(EVERY), List.of(), List.of());
      case TsQuery.Or _ ->
          TextQuery.any(
              operands(part, TsQuery.Or.class).stream().map(IndexQueries::wordsOf).toList());
      case TsQuery.Binary both ->
          TextQuery.all(
              operands(both, both.getClass()).stream().map(IndexQueries::wordsOf).toList());
    };
  }
}

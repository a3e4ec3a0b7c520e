package io.phenixdb.flyway;

import java.io.IOException;
import java.util.List;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParserContext;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.parser.PeekingReader;
import org.flywaydb.core.internal.parser.Token;
import org.flywaydb.core.internal.parser.TokenType;

/**
 * Splits a migration into statements. A semicolon does not end a statement inside dollar quotes, an
 * escape string or the {@code BEGIN ATOMIC ... END} body of a function.
 */
final class PhenixScriptParser extends Parser {
  private static final int PEEK_CHARACTERS = 3;

  PhenixScriptParser(Configuration configuration, ParsingContext context) {
    super(configuration, context, PEEK_CHARACTERS);
  }

  @Override
  protected boolean isAlternativeStringLiteral(String peek) {
    return peek.startsWith("$") || peek.startsWith("E'") || peek.startsWith("e'");
  }

  @Override
  protected Token handleAlternativeStringLiteral(
      PeekingReader reader, ParserContext context, int pos, int line, int col) throws IOException {
    if (reader.peek('$')) {
      skipDollarToken(reader, context);
    } else {
      reader.swallow("E'".length());
      reader.swallowUntilIncludingWithEscape('\'', true, '\\');
    }
    return new Token(TokenType.STRING, pos, line, col, null, null, context.getParensDepth());
  }

  /** Skips {@code $tag$ ... $tag$}, or a parameter such as {@code $1}. */
  private static void skipDollarToken(PeekingReader reader, ParserContext context)
      throws IOException {
    reader.swallow();
    StringBuilder tag = new StringBuilder();
    while (!reader.peek('$') && reader.peekKeywordPart(context)) {
      tag.append((char) reader.read());
    }
    if (reader.peek('$')) {
      String quote = "$" + tag + "$";
      reader.swallow();
      reader.swallowUntilExcluding(quote);
      reader.swallow(quote.length());
    }
  }

  @Override
  protected void adjustBlockDepth(
      ParserContext context, List<Token> tokens, Token keyword, PeekingReader reader) {
    String word = keyword.getText();
    boolean inBody = context.getBlockDepth() > 0;
    boolean opensBody =
        word.equalsIgnoreCase("ATOMIC") && lastTokenIs(tokens, keyword.getParensDepth(), "BEGIN");
    if (opensBody || (inBody && word.equalsIgnoreCase("CASE"))) {
      context.increaseBlockDepth(word);
    } else if (inBody && word.equalsIgnoreCase("END")) {
      context.decreaseBlockDepth();
    }
  }
}

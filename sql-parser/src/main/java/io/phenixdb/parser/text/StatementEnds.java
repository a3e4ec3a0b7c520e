package io.phenixdb.parser.text;

/**
 * Finds the semicolons that end statements. Those between a function's BEGIN ATOMIC and its END do
 * not. Confined to one thread.
 */
public final class StatementEnds {

  private boolean afterBegin;
  private boolean afterDot;
  private int openBlocks;

  /** Takes the next token of a script and returns whether it ends a statement. */
  public boolean at(SqlTokens token) {
    if (token.isBlank()) {
      return false;
    }
    if (openBlocks == 0) {
      openBlocks = afterBegin && token.is("ATOMIC") ? 1 : 0;
    } else if (!afterDot && token.is("CASE")) {
      openBlocks++;
    } else if (!afterDot && token.is("END")) {
      openBlocks--;
    }
    afterBegin = token.is("BEGIN");
    afterDot = token.is('.');
    return openBlocks == 0 && token.is(';');
  }
}

package io.phenixdb.storage.index.text;

import java.util.List;

/**
 * The 127 English words that say nothing about what a text is about: those that PostgreSQL leaves
 * out, too. With them questions find more than with Lucene's 33.
 */
final class EnglishStopWords {
  static final List<String> ALL =
      List.of(
          """
          i me my myself we our ours ourselves you your yours yourself yourselves he him his himself
          she her hers herself it its itself they them their theirs themselves what which who whom
          this that these those am is are was were be been being have has had having do does did
          doing a an the and but if or because as until while of at by for with about against between
          into through during before after above below to from up down in out on off over under again
          further then once here there when where why how all any both each few more most other some
          such no nor not only own same so than too very s t can will just don should now
          """
              .strip()
              .split("\\s+"));

  private EnglishStopWords() {}
}

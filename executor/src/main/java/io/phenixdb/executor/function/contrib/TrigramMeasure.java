package io.phenixdb.executor.function.contrib;

import static io.phenixdb.executor.udf.JavaFunction.scalar;
import static io.phenixdb.executor.udf.JavaFunction.vectorized;
import static io.phenixdb.executor.udf.SqlType.BOOLEAN;
import static io.phenixdb.executor.udf.SqlType.REAL;
import static io.phenixdb.executor.udf.SqlType.VARCHAR;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.udf.Arguments;
import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.time.ZoneOffset;
import java.util.List;

/** The three similarities of pg_trgm, each with the setting that holds its threshold. */
enum TrigramMeasure {
  WHOLE("pg_trgm.similarity_threshold", 0.3),
  WORD("pg_trgm.word_similarity_threshold", 0.6),
  STRICT_WORD("pg_trgm.strict_word_similarity_threshold", 0.5);

  private final String setting;
  private final double defaultThreshold;

  TrigramMeasure(String setting, double defaultThreshold) {
    this.setting = setting;
    this.defaultThreshold = defaultThreshold;
  }

  JavaFunction similarity(String name) {
    return scalar(name, List.of(VARCHAR, VARCHAR), REAL, row -> of(row, 0)).immutable();
  }

  JavaFunction distance(String name) {
    return scalar(name, List.of(VARCHAR, VARCHAR), REAL, row -> 1 - of(row, 0)).immutable();
  }

  /** Whether it reaches its threshold; {@code word} is the argument that is searched for. */
  JavaFunction test(String name, int word) {
    return vectorized(
            name,
            List.of(VARCHAR, VARCHAR),
            BOOLEAN,
            (in, out) -> {
              double threshold = threshold(in.setting(setting).orElse(""));
              for (int row = 0; row < in.size(); row++) {
                in.checkCancelled();
                out.set(row, of(in.row(row), word) >= threshold);
              }
            })
        .stable();
  }

  private float of(Arguments row, int word) {
    Trigrams wanted = Trigrams.of(row.get(word, VARCHAR));
    Trigrams text = Trigrams.of(row.get(1 - word, VARCHAR));
    return this == WHOLE
        ? wanted.similarity(text)
        : wanted.bestSimilarity(text, this == STRICT_WORD, row::checkCancelled);
  }

  /** The threshold of a session. */
  double threshold(EvaluationContext session) {
    try {
      return threshold(session.setting(setting));
    } catch (DatabaseException notSet) {
      return defaultThreshold;
    }
  }

  private double threshold(String text) {
    return text.isEmpty()
        ? defaultThreshold
        : (Double) CastText.parse(text, DataType.DOUBLE, ZoneOffset.UTC);
  }
}

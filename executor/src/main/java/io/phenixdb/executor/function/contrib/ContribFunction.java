package io.phenixdb.executor.function.contrib;

import static io.phenixdb.executor.udf.JavaFunction.scalar;
import static io.phenixdb.executor.udf.SqlType.INTEGER;
import static io.phenixdb.executor.udf.SqlType.VARBINARY;
import static io.phenixdb.executor.udf.SqlType.VARCHAR;

import io.phenixdb.executor.function.registered.Bundle;
import io.phenixdb.executor.function.registered.BundledFunction;
import io.phenixdb.executor.udf.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The functions of PostgreSQL's extensions pg_trgm and pgcrypto. */
public enum ContribFunction implements BundledFunction {
  /** The share of two texts' trigrams that both have. */
  SIMILARITY(Bundle.of(TrigramMeasure.WHOLE.similarity("similarity"))),
  /** The greatest similarity between the first text and a run of trigrams of the second. */
  WORD_SIMILARITY(Bundle.of(TrigramMeasure.WORD.similarity("word_similarity"))),
  /** The same for runs of whole words. */
  STRICT_WORD_SIMILARITY(
      Bundle.of(TrigramMeasure.STRICT_WORD.similarity("strict_word_similarity"))),
  SHOW_TRGM(
      Bundle.of(
          scalar(
                  "show_trgm",
                  VARCHAR,
                  VARCHAR.array(),
                  text -> new ArrayList<>(new TreeSet<>(Trigrams.of(text).all())))
              .immutable())),
  /** Whether the similarity reaches the setting pg_trgm.similarity_threshold. */
  IS_SIMILAR(Bundle.of(TrigramMeasure.WHOLE.test("%", 0))),
  IS_SIMILAR_WORD(Bundle.of(TrigramMeasure.WORD.test("<%", 0)).alsoNamed("word_similarity_op")),
  HAS_SIMILAR_WORD(
      Bundle.of(TrigramMeasure.WORD.test("%>", 1)).alsoNamed("word_similarity_commutator_op")),
  IS_SIMILAR_STRICT_WORD(
      Bundle.of(TrigramMeasure.STRICT_WORD.test("<<%", 0)).alsoNamed("strict_word_similarity_op")),
  HAS_SIMILAR_STRICT_WORD(
      Bundle.of(TrigramMeasure.STRICT_WORD.test("%>>", 1))
          .alsoNamed("strict_word_similarity_commutator_op")),
  /** One minus the similarity. */
  TRIGRAM_DISTANCE(Bundle.of(TrigramMeasure.WHOLE.distance("<->"))),
  WORD_DISTANCE(
      Bundle.of(TrigramMeasure.WORD.distance("<<->")).alsoNamed("word_similarity_dist_op")),
  STRICT_WORD_DISTANCE(
      Bundle.of(TrigramMeasure.STRICT_WORD.distance("<<<->"))
          .alsoNamed("strict_word_similarity_dist_op")),
  /** Arguments: data, one of md5, sha1, sha224, sha256, sha384 and sha512. */
  DIGEST(digest(VARCHAR)),
  DIGEST_OF_BYTES(digest(VARBINARY)),
  /** Arguments: data, key, algorithm. */
  HMAC(hmac(VARCHAR)),
  HMAC_OF_BYTES(hmac(VARBINARY)),
  /** 1 to 1,024 bytes from a secure source. */
  GEN_RANDOM_BYTES(
      Bundle.of(scalar("gen_random_bytes", INTEGER, VARBINARY, Cryptography::randomBytes))),
  /** Arguments: 'bf' [, cost]; a salt for bcrypt. */
  GEN_SALT(
      Bundle.of(
          scalar(
              "gen_salt",
              VARCHAR,
              VARCHAR,
              kind -> Cryptography.salt(kind, Cryptography.DEFAULT_COST)),
          scalar("gen_salt", VARCHAR, INTEGER, VARCHAR, Cryptography::salt))),
  /** Arguments: password, a salt or an earlier result; the bcrypt hash. */
  CRYPT(
      Bundle.of(
          scalar(
                  "crypt",
                  List.of(VARCHAR, VARCHAR),
                  VARCHAR,
                  row -> Cryptography.crypt(row.get(0, VARBINARY), row.get(1, VARCHAR)))
              .immutable()));

  private final Bundle bundle;

  ContribFunction(Bundle bundle) {
    this.bundle = bundle;
  }

  @Override
  public Bundle bundle() {
    return bundle;
  }

  private static Bundle digest(SqlType<?> data) {
    return Bundle.of(
        scalar(
                "digest",
                List.of(data, VARCHAR),
                VARBINARY,
                row -> Cryptography.digest(row.get(1, VARCHAR), row.get(0, VARBINARY)))
            .immutable());
  }

  private static Bundle hmac(SqlType<?> data) {
    return Bundle.of(
        scalar(
                "hmac",
                List.of(data, data, VARCHAR),
                VARBINARY,
                row ->
                    Cryptography.hmac(
                        row.get(2, VARCHAR), row.get(1, VARBINARY), row.get(0, VARBINARY)))
            .immutable());
  }
}

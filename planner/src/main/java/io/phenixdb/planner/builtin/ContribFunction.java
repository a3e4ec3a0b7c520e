package io.phenixdb.planner.builtin;

import static io.phenixdb.planner.builtin.Parameters.TEXTS;
import static io.phenixdb.planner.builtin.Parameters.takes;
import static io.phenixdb.storage.type.DataType.BOOLEAN;
import static io.phenixdb.storage.type.DataType.INTEGER;
import static io.phenixdb.storage.type.DataType.REAL;
import static io.phenixdb.storage.type.DataType.VARBINARY;
import static io.phenixdb.storage.type.DataType.VARCHAR;

/** The functions of PostgreSQL's extensions pg_trgm and pgcrypto. */
public enum ContribFunction implements ExtendedFunction {
  /** The share of two texts' trigrams that both have. */
  SIMILARITY(takes(VARCHAR, VARCHAR).gives(REAL)),
  /** The greatest similarity between the first text and a run of trigrams of the second. */
  WORD_SIMILARITY(takes(VARCHAR, VARCHAR).gives(REAL)),
  /** The same for runs of whole words. */
  STRICT_WORD_SIMILARITY(takes(VARCHAR, VARCHAR).gives(REAL)),
  SHOW_TRGM(takes(VARCHAR).gives(TEXTS)),
  /** Whether the similarity reaches the setting pg_trgm.similarity_threshold. */
  IS_SIMILAR(takes(VARCHAR, VARCHAR).gives(BOOLEAN).varying(Stability.SESSION).named("%")),
  IS_SIMILAR_WORD(
      takes(VARCHAR, VARCHAR)
          .gives(BOOLEAN)
          .varying(Stability.SESSION)
          .named("<%", "WORD_SIMILARITY_OP")),
  HAS_SIMILAR_WORD(
      takes(VARCHAR, VARCHAR)
          .gives(BOOLEAN)
          .varying(Stability.SESSION)
          .named("%>", "WORD_SIMILARITY_COMMUTATOR_OP")),
  IS_SIMILAR_STRICT_WORD(
      takes(VARCHAR, VARCHAR)
          .gives(BOOLEAN)
          .varying(Stability.SESSION)
          .named("<<%", "STRICT_WORD_SIMILARITY_OP")),
  HAS_SIMILAR_STRICT_WORD(
      takes(VARCHAR, VARCHAR)
          .gives(BOOLEAN)
          .varying(Stability.SESSION)
          .named("%>>", "STRICT_WORD_SIMILARITY_COMMUTATOR_OP")),
  /** One minus the similarity. */
  TRIGRAM_DISTANCE(takes(VARCHAR, VARCHAR).gives(REAL).named("<->")),
  WORD_DISTANCE(takes(VARCHAR, VARCHAR).gives(REAL).named("<<->", "WORD_SIMILARITY_DIST_OP")),
  STRICT_WORD_DISTANCE(
      takes(VARCHAR, VARCHAR).gives(REAL).named("<<<->", "STRICT_WORD_SIMILARITY_DIST_OP")),
  /** Arguments: data, one of md5, sha1, sha224, sha256, sha384 and sha512. */
  DIGEST(takes(VARCHAR, VARCHAR).gives(VARBINARY)),
  DIGEST_OF_BYTES(takes(VARBINARY, VARCHAR).gives(VARBINARY).named("DIGEST")),
  /** Arguments: data, key, algorithm. */
  HMAC(takes(VARCHAR, VARCHAR, VARCHAR).gives(VARBINARY)),
  HMAC_OF_BYTES(takes(VARBINARY, VARBINARY, VARCHAR).gives(VARBINARY).named("HMAC")),
  /** 1 to 1,024 bytes from a secure source. */
  GEN_RANDOM_BYTES(takes(INTEGER).gives(VARBINARY).varying(Stability.CALL)),
  /** Arguments: 'bf' [, cost]; a salt for bcrypt. */
  GEN_SALT(takes(VARCHAR, INTEGER).requiring(1).gives(VARCHAR).varying(Stability.CALL)),
  /** Arguments: password, a salt or an earlier result; the bcrypt hash. */
  CRYPT(takes(VARCHAR, VARCHAR).gives(VARCHAR));

  private final Declaration declaration;

  ContribFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}

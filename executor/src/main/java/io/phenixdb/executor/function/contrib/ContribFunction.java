package io.phenixdb.executor.function.contrib;

import static io.phenixdb.planner.catalog.builtin.Parameters.TEXTS;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.REAL;
import static io.phenixdb.storage.column.type.DataType.VARBINARY;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.library.OptionalLibrary;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** The functions of PostgreSQL's extensions pg_trgm and pgcrypto. */
public enum ContribFunction implements ComputedFunction {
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

  private static final Map<String, String> DIGESTS =
      Map.of(
          "md5", "MD5", "sha1", "SHA-1", "sha224", "SHA-224", "sha256", "SHA-256", "sha384",
          "SHA-384", "sha512", "SHA-512");
  private static final int MAX_RANDOM_BYTES = 1_024;
  private static final Pattern BCRYPT_SALT =
      Pattern.compile("\\$(2[aby])\\$(\\d\\d)\\$([./A-Za-z0-9]{22}).*");
  private static final String BCRYPT_DIGITS =
      "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  private static final int SALT_BYTES = 16;
  private static final int MIN_COST = 4;
  private static final int DEFAULT_COST = 6;

  /** A hash cannot be cancelled, and this cost takes seconds. */
  private static final int MAX_COST = 16;

  private final Declaration declaration;

  ContribFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    return boxed().appending();
  }

  private BoxedFunction boxed() {
    return switch (this) {
      case SIMILARITY -> (args, row) -> (double) similarity(args, row);
      case WORD_SIMILARITY -> (args, row) -> (double) best(args, row, 0, false);
      case STRICT_WORD_SIMILARITY -> (args, row) -> (double) best(args, row, 0, true);
      case SHOW_TRGM ->
          (args, row) ->
              Trigrams.of(args.string(0, row)).all().stream().distinct().sorted().toList();
      case IS_SIMILAR -> (args, row) -> similarity(args, row) >= threshold(args, "", 0.3);
      case IS_SIMILAR_WORD ->
          (args, row) -> best(args, row, 0, false) >= threshold(args, "word_", 0.6);
      case HAS_SIMILAR_WORD ->
          (args, row) -> best(args, row, 1, false) >= threshold(args, "word_", 0.6);
      case IS_SIMILAR_STRICT_WORD ->
          (args, row) -> best(args, row, 0, true) >= threshold(args, "strict_word_", 0.5);
      case HAS_SIMILAR_STRICT_WORD ->
          (args, row) -> best(args, row, 1, true) >= threshold(args, "strict_word_", 0.5);
      case TRIGRAM_DISTANCE -> (args, row) -> (double) (1 - similarity(args, row));
      case WORD_DISTANCE -> (args, row) -> (double) (1 - best(args, row, 0, false));
      case STRICT_WORD_DISTANCE -> (args, row) -> (double) (1 - best(args, row, 0, true));
      case DIGEST, DIGEST_OF_BYTES ->
          (args, row) -> digest(args.string(1, row), args.value(0, row));
      case HMAC, HMAC_OF_BYTES -> ContribFunction::hmac;
      case GEN_RANDOM_BYTES -> (args, row) -> randomBytes(args.intAt(0, row));
      case GEN_SALT -> ContribFunction::salt;
      case CRYPT -> ContribFunction::crypt;
    };
  }

  private static float similarity(Arguments args, int row) {
    return Trigrams.of(args.string(0, row)).similarity(Trigrams.of(args.string(1, row)));
  }

  private static float best(Arguments args, int row, int word, boolean wholeWords) {
    return Trigrams.of(args.string(word, row))
        .bestSimilarity(
            Trigrams.of(args.string(1 - word, row)), wholeWords, args.context()::checkCancelled);
  }

  static double threshold(Arguments args, String kind, double unset) {
    String text;
    try {
      text = args.context().setting("pg_trgm." + kind + "similarity_threshold");
    } catch (DatabaseException notSet) {
      return unset;
    }
    return text.isEmpty() ? unset : (Double) CastText.parse(text, DataType.DOUBLE, ZoneOffset.UTC);
  }

  private static String algorithm(String name) {
    String algorithm = DIGESTS.get(name.toLowerCase(Locale.ROOT));
    if (algorithm == null) {
      throw Errors.invalidArgument(
          "'" + name + "' is no digest; use one of " + new TreeSet<>(DIGESTS.keySet()));
    }
    return algorithm;
  }

  /** The digest of some bytes by pgcrypto's name of an algorithm; 22023 for another name. */
  public static byte[] digest(String name, byte[] data) {
    try {
      return MessageDigest.getInstance(algorithm(name)).digest(data);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK lacks " + name, e);
    }
  }

  private static byte[] hmac(Arguments args, int row) {
    String algorithm = "Hmac" + algorithm(args.string(2, row)).replace("-", "");
    byte[] key = args.value(1, row);
    try {
      Mac mac = Mac.getInstance(algorithm);
      // The JDK refuses an empty key, and HMAC pads every key with zeros.
      mac.init(new SecretKeySpec(key.length == 0 ? new byte[1] : key, algorithm));
      return mac.doFinal(args.value(0, row));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK lacks " + algorithm, e);
    }
  }

  private static byte[] randomBytes(int count) {
    if (count < 1 || count > MAX_RANDOM_BYTES) {
      throw Errors.invalidArgument(
          "GEN_RANDOM_BYTES makes 1 to " + MAX_RANDOM_BYTES + " bytes, not " + count);
    }
    byte[] bytes = new byte[count];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }

  private static int cost(int cost) {
    if (cost < MIN_COST || cost > MAX_COST) {
      throw Errors.invalidArgument(
          "the cost of bcrypt is " + MIN_COST + " to " + MAX_COST + ", not " + cost);
    }
    return cost;
  }

  private static String salt(Arguments args, int row) {
    if (!args.string(0, row).equalsIgnoreCase("bf")) {
      throw Errors.notSupported("GEN_SALT supports only the algorithm 'bf'");
    }
    int cost = cost(args.count() > 1 ? args.intAt(1, row) : DEFAULT_COST);
    OptionalLibrary.BOUNCY_CASTLE.require("GEN_SALT");
    String digits =
        OpenBSDBCrypt.generate("2a", new byte[0], randomBytes(SALT_BYTES), MIN_COST)
            .substring(7, 29);
    return String.format(Locale.ROOT, "$2a$%02d$%s", cost, digits);
  }

  private static String crypt(Arguments args, int row) {
    Matcher salt = BCRYPT_SALT.matcher(args.string(1, row));
    if (!salt.matches()) {
      throw Errors.notSupported(
          "CRYPT supports only salts of bcrypt; make one with GEN_SALT('bf')");
    }
    BigInteger bits = BigInteger.ONE;
    for (int i = 0; i < salt.group(3).length(); i++) {
      bits =
          bits.shiftLeft(6).add(BigInteger.valueOf(BCRYPT_DIGITS.indexOf(salt.group(3).charAt(i))));
    }
    byte[] bytes = Arrays.copyOfRange(bits.shiftRight(4).toByteArray(), 1, 1 + SALT_BYTES);
    OptionalLibrary.BOUNCY_CASTLE.require("CRYPT");
    return OpenBSDBCrypt.generate(
        salt.group(1), args.value(0, row), bytes, cost(Integer.parseInt(salt.group(2))));
  }
}

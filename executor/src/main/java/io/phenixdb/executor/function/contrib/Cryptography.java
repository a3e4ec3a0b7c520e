package io.phenixdb.executor.function.contrib;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.runtime.library.OptionalLibrary;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** The digests, random bytes and password hashes of pgcrypto. Stateless. */
public final class Cryptography {
  private static final Map<String, String> DIGESTS =
      Map.of(
          "md5", "MD5", "sha1", "SHA-1", "sha224", "SHA-224", "sha256", "SHA-256", "sha384",
          "SHA-384", "sha512", "SHA-512");
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int MAX_RANDOM_BYTES = 1_024;
  private static final Pattern BCRYPT_SALT =
      Pattern.compile("\\$(2[aby])\\$(\\d\\d)\\$([./A-Za-z0-9]{22}).*");
  private static final String BCRYPT_DIGITS =
      "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  private static final String BASE64_DIGITS =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  private static final int SALT_BYTES = 16;
  private static final int MIN_COST = 4;
  static final int DEFAULT_COST = 6;

  /** A hash cannot be cancelled, and this cost takes seconds. */
  private static final int MAX_COST = 16;

  private Cryptography() {}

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

  static byte[] hmac(String name, byte[] key, byte[] data) {
    String algorithm = "Hmac" + algorithm(name).replace("-", "");
    try {
      Mac mac = Mac.getInstance(algorithm);
      // The JDK refuses an empty key, and HMAC pads every key with zeros.
      mac.init(new SecretKeySpec(key.length == 0 ? new byte[1] : key, algorithm));
      return mac.doFinal(data);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK lacks " + algorithm, e);
    }
  }

  static byte[] randomBytes(int count) {
    if (count < 1 || count > MAX_RANDOM_BYTES) {
      throw Errors.invalidArgument(
          "GEN_RANDOM_BYTES makes 1 to " + MAX_RANDOM_BYTES + " bytes, not " + count);
    }
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  private static int cost(int cost) {
    if (cost < MIN_COST || cost > MAX_COST) {
      throw Errors.invalidArgument(
          "the cost of bcrypt is " + MIN_COST + " to " + MAX_COST + ", not " + cost);
    }
    return cost;
  }

  static String salt(String algorithm, int wantedCost) {
    if (!algorithm.equalsIgnoreCase("bf")) {
      throw Errors.notSupported("GEN_SALT supports only the algorithm 'bf'");
    }
    int cost = cost(wantedCost);
    OptionalLibrary.BOUNCY_CASTLE.require("GEN_SALT");
    char[] digits =
        Base64.getEncoder().withoutPadding().encodeToString(randomBytes(SALT_BYTES)).toCharArray();
    for (int i = 0; i < digits.length; i++) {
      digits[i] = BCRYPT_DIGITS.charAt(BASE64_DIGITS.indexOf(digits[i]));
    }
    return "$2a$" + cost / 10 + cost % 10 + "$" + new String(digits);
  }

  static String crypt(byte[] password, String setting) {
    Matcher salt = BCRYPT_SALT.matcher(setting);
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
        salt.group(1), password, bytes, cost(Integer.parseInt(salt.group(2))));
  }
}

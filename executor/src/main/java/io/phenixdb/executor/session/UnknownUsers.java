package io.phenixdb.executor.session;

import io.phenixdb.storage.catalog.access.ScramVerifier;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Mock verifiers for users that do not exist, which prevent user enumeration. Each name keeps its
 * salt for the life of the process. Immutable and thread-safe.
 */
final class UnknownUsers {
  private static final String HMAC = "HmacSHA256";
  private static final int KEY_BYTES = 32;
  private static final int SALT_BYTES = 16;

  private final SecretKeySpec secret;

  UnknownUsers(SecureRandom random) {
    byte[] key = new byte[KEY_BYTES];
    random.nextBytes(key);
    secret = new SecretKeySpec(key, HMAC);
  }

  /** A verifier that no password fits: its keys are no digests of anything. */
  ScramVerifier verifier(String user) {
    byte[] made = digest("salt " + user);
    return new ScramVerifier(
        ScramVerifier.ITERATIONS,
        Arrays.copyOf(made, SALT_BYTES),
        digest("stored " + user),
        digest("server " + user));
  }

  private byte[] digest(String text) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(secret);
      return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has HMAC with SHA-256", e);
    }
  }
}

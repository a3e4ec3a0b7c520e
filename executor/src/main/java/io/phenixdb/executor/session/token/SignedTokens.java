package io.phenixdb.executor.session.token;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.TokenDefinition;
import io.phenixdb.storage.runtime.library.OptionalLibrary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;

/**
 * The text of a token: a JSON Web Token (RFC 7519) that is signed with Ed25519 (RFC 8037).
 * Stateless.
 *
 * <p>Each token has a key pair of its own, whose private key is discarded after signing. Neither
 * the catalog nor a backup therefore holds anything from which a token could be made.
 */
public final class SignedTokens {
  private static final int MAX_CHARACTERS = 16_384;
  private static final Pattern FORM = Pattern.compile("eyJ[\\w-]++\\.[\\w-]++\\.[\\w-]*+");
  private static final String HEADER =
      encode(utf8("{\"alg\":\"EdDSA\",\"typ\":\"phenix+jwt\"}")) + ".";
  private static final ObjectMapper JSON = new ObjectMapper();

  private SignedTokens() {}

  /** A new token, and the key that verifies it. */
  public record Signed(String text, String publicKey) {
    @Override
    public String toString() {
      return "a token";
    }
  }

  /** Whether a password has the form of a JSON Web Token. */
  public static boolean isJwt(String password) {
    return password.length() <= MAX_CHARACTERS && FORM.matcher(password).matches();
  }

  /** Whether a JSON Web Token claims to be one of these. */
  public static boolean isOwn(String jwt) {
    return jwt.startsWith(HEADER);
  }

  /** Signs a new token. */
  public static Signed sign(String name, String role, long expiresMillis, SecureRandom random) {
    OptionalLibrary.BOUNCY_CASTLE.require("a token");
    String claims =
        JSON.createObjectNode()
            .put("jti", name)
            .put("sub", role)
            .put("exp", expiresMillis / 1000)
            .toString();
    String content = HEADER + encode(utf8(claims));
    byte[] secret = new byte[Ed25519.SECRET_KEY_SIZE];
    byte[] key = new byte[Ed25519.PUBLIC_KEY_SIZE];
    byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
    Ed25519.generatePrivateKey(random, secret);
    Ed25519.generatePublicKey(secret, 0, key, 0);
    Ed25519.sign(secret, 0, utf8(content), 0, content.length(), signature, 0);
    Arrays.fill(secret, (byte) 0);
    return new Signed(content + "." + encode(signature), encode(key));
  }

  /** The definition of a JSON Web Token; null if it is malformed, unknown or forged. */
  public static @Nullable TokenDefinition verify(String jwt, AccessControl access) {
    OptionalLibrary.BOUNCY_CASTLE.require("a token");
    String[] parts = jwt.split("\\.", -1);
    Base64.Decoder base64 = Base64.getUrlDecoder();
    try {
      TokenDefinition token =
          access.token(JSON.readTree(base64.decode(parts[1])).path("jti").asText());
      byte[] content = utf8(parts[0] + "." + parts[1]);
      byte[] signature = base64.decode(parts[2]);
      // Base64 has several texts for the same bytes; only the one that was issued is valid.
      boolean valid =
          token != null
              && signature.length == Ed25519.SIGNATURE_SIZE
              && encode(signature).equals(parts[2])
              && Ed25519.verify(
                  signature, 0, base64.decode(token.publicKey()), 0, content, 0, content.length);
      return valid ? token : null;
    } catch (IOException | IllegalArgumentException malformed) {
      return null;
    }
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}

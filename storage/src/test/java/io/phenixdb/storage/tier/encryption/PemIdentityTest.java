package io.phenixdb.storage.tier.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Signature;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys in the forms that OpenSSL and cert-manager write. */
@Tag("long")
class PemIdentityTest {
  @TempDir private Path folder;

  private void openssl(String arguments) throws InterruptedException {
    try {
      Process process =
          new ProcessBuilder(("openssl " + arguments).split(" "))
              .directory(folder.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      assertEquals(0, process.waitFor(), arguments);
    } catch (IOException e) {
      Assumptions.abort("there is no openssl");
    }
  }

  private PemIdentity read(String key) throws IOException, GeneralSecurityException {
    return PemIdentity.read(folder.resolve("tls.crt"), folder.resolve(key));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rsa:2048",
        "ec -pkeyopt ec_paramgen_curve:P-256",
        "ec -pkeyopt ec_paramgen_curve:P-521"
      })
  void theTraditionalFormGivesTheSameKey(String kind) throws Exception {
    openssl("req -x509 -nodes -subj /CN=node -keyout pkcs8.key -out tls.crt -newkey " + kind);
    openssl("pkey -in pkcs8.key -traditional -out traditional.key");
    assertFalse(Files.readString(folder.resolve("traditional.key")).contains("BEGIN PRIVATE"));
    PemIdentity identity = read("traditional.key");
    String algorithm = kind.startsWith("rsa") ? "SHA256withRSA" : "SHA256withECDSA";
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(identity.key());
    byte[] signed = signature.sign();
    signature.initVerify(read("pkcs8.key").chain().getFirst().getPublicKey());
    assertTrue(signature.verify(signed));

    openssl("pkey -in pkcs8.key -aes128 -passout pass:secret -out encrypted.key");
    Exception refused = assertThrows(GeneralSecurityException.class, () -> read("encrypted.key"));
    assertTrue(String.valueOf(refused.getMessage()).contains("encrypted.key holds no unencrypted"));
  }
}

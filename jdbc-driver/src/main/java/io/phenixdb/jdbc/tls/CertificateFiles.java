package io.phenixdb.jdbc.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads certificates and keys from PKCS12 or JKS key stores, or from PEM files. Failures are {@link
 * IOException}s or {@link GeneralSecurityException}s that name the file. Stateless.
 */
public final class CertificateFiles {
  private static final Pattern PRIVATE_KEY =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");
  private static final String[] KEY_ALGORITHMS = {"RSA", "EC", "EdDSA"};

  private CertificateFiles() {}

  /**
   * Trusted certificates.
   *
   * @param file a key store, or PEM certificates
   * @param password of the key store; null for PEM, or for a store without one
   */
  public static KeyStore trusted(Path file, @Nullable String password)
      throws IOException, GeneralSecurityException {
    if (!isPem(file)) {
      KeyStore store = store(file, password);
      if (store.size() == 0) {
        throw new IOException(file + " holds no certificate that could be read without a password");
      }
      return store;
    }
    KeyStore store = empty();
    int number = 0;
    for (Certificate certificate : certificates(file)) {
      store.setCertificateEntry("trusted-" + number++, certificate);
    }
    return store;
  }

  /** A private key with its certificates, from a key store. */
  public static KeyStore identity(Path file, String password)
      throws IOException, GeneralSecurityException {
    KeyStore store = store(file, password);
    for (String alias : java.util.Collections.list(store.aliases())) {
      if (store.isKeyEntry(alias)) {
        return store;
      }
    }
    throw new IOException(file + " holds no private key");
  }

  /**
   * A private key with its certificates, from PEM files.
   *
   * @param certificates the chain, the own certificate first
   * @param key PKCS8, not encrypted
   * @param password what the key is kept under in the result
   */
  public static KeyStore identity(Path certificates, Path key, String password)
      throws IOException, GeneralSecurityException {
    Certificate[] chain = certificates(certificates).toArray(new Certificate[0]);
    return identity(
        chain,
        privateKey(key),
        password,
        "the key in " + key + " is not that of the certificate in " + certificates);
  }

  /**
   * A key store with a private key and its certificates.
   *
   * @param mismatch the message when the key does not belong to the first certificate
   */
  public static KeyStore identity(
      Certificate[] chain, PrivateKey own, String password, String mismatch)
      throws IOException, GeneralSecurityException {
    if (!belongTogether(own, chain[0])) {
      throw new IOException(mismatch);
    }
    KeyStore store = empty();
    store.setKeyEntry("identity", own, password.toCharArray(), chain);
    return store;
  }

  private static boolean belongTogether(PrivateKey key, Certificate certificate)
      throws GeneralSecurityException {
    if (!key.getAlgorithm().equals(certificate.getPublicKey().getAlgorithm())) {
      return false;
    }
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        };
    byte[] text = algorithm.getBytes(StandardCharsets.UTF_8);
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(text);
    byte[] signed = signature.sign();
    signature.initVerify(certificate);
    signature.update(text);
    return signature.verify(signed);
  }

  private static boolean isPem(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1).contains("-----BEGIN ");
  }

  private static KeyStore empty() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static KeyStore store(Path file, @Nullable String password)
      throws IOException, GeneralSecurityException {
    // Of this type the JDK reads PKCS12 and JKS alike.
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, password == null ? null : password.toCharArray());
      return store;
    } catch (IOException e) {
      throw new IOException(
          "key store "
              + file
              + " cannot be read: is it PKCS12, and is the password right? "
              + e.getMessage(),
          e);
    }
  }

  private static Collection<? extends Certificate> certificates(Path file)
      throws IOException, GeneralSecurityException {
    byte[] bytes = Files.readAllBytes(file);
    Collection<? extends Certificate> found =
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(bytes));
    if (found.isEmpty()) {
      throw new IOException(file + " holds no certificate");
    }
    return found;
  }

  private static PrivateKey privateKey(Path file) throws IOException, GeneralSecurityException {
    Matcher matcher = PRIVATE_KEY.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (!matcher.find()) {
      throw new IOException(
          file
              + " holds no PRIVATE KEY in PKCS8 form; convert it: openssl pkcs8 -topk8 -nocrypt -in "
              + file);
    }
    byte[] bytes = Base64.getMimeDecoder().decode(matcher.group(1));
    for (String algorithm : KEY_ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(bytes));
      } catch (InvalidKeySpecException e) {
        continue; // of another algorithm
      }
    }
    throw new GeneralSecurityException(file + " holds a key that is neither RSA, EC nor EdDSA");
  }
}

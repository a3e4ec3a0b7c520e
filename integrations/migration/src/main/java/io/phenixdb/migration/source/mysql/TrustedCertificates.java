package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.model.MigrationException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The certificates against which the URL of a MySQL source wants the server to be verified. Without
 * any, those of the JVM apply.
 *
 * @param pem a file in PEM format or its text, or empty
 * @param store the file of a Java key store, or empty
 */
record TrustedCertificates(String pem, String store, String storeType, String storePassword) {
  /** The options that it is made of, in lower case and without hyphens. */
  static final Set<String> OPTIONS =
      Set.of(
          "serversslcert",
          "sslca",
          "truststore",
          "truststoretype",
          "truststorepassword",
          "trustcertificatekeystoreurl",
          "trustcertificatekeystoretype",
          "trustcertificatekeystorepassword");

  private static final String BEGIN = "-----BEGIN CERTIFICATE-----";
  private static final String CLASS_PATH = "classpath:";

  /** Reads options whose names are written as in {@link #OPTIONS}. */
  static TrustedCertificates of(Map<String, String> options) {
    return new TrustedCertificates(
        either(options, "serversslcert", "sslca"),
        either(options, "truststore", "trustcertificatekeystoreurl"),
        either(options, "truststoretype", "trustcertificatekeystoretype"),
        either(options, "truststorepassword", "trustcertificatekeystorepassword"));
  }

  private static String either(Map<String, String> options, String name, String alias) {
    return options.getOrDefault(name, options.getOrDefault(alias, ""));
  }

  boolean isDefault() {
    return pem.isEmpty() && store.isEmpty();
  }

  /** The options of MariaDB's driver, all versions of which take the text of certificates. */
  Map<String, String> forMariaDb() {
    try {
      if (!(load() instanceof KeyStore keys)) {
        return Map.of();
      }
      StringBuilder text = new StringBuilder();
      for (String alias : Collections.list(keys.aliases())) {
        if (keys.getCertificate(alias) instanceof Certificate each) {
          String encoded = Base64.getMimeEncoder().encodeToString(each.getEncoded());
          text.append(BEGIN + "\n").append(encoded).append("\n-----END CERTIFICATE-----\n");
        }
      }
      if (text.isEmpty()) {
        throw new GeneralSecurityException("there are none");
      }
      return Map.of("serverSslCert", text.toString());
    } catch (IOException | GeneralSecurityException e) {
      throw unreadable(e);
    }
  }

  /** The options of MySQL's driver, which reads only key stores. */
  Map<String, String> forMySql() {
    if (!pem.isEmpty()) {
      throw new MigrationException(
          "MySQL Connector/J cannot verify the server against a PEM file. Use"
              + " trustCertificateKeyStoreUrl, or MariaDB Connector/J.");
    }
    return store.isEmpty()
        ? Map.of()
        : Map.of(
            "trustCertificateKeyStoreUrl",
            isUrl(store) ? store : Path.of(store).toUri().toString(),
            "trustCertificateKeyStoreType",
            storeType.isEmpty() ? KeyStore.getDefaultType() : storeType,
            "trustCertificateKeyStorePassword",
            storePassword);
  }

  /** A context that accepts only the certificates that these have signed. */
  SSLContext context() {
    try {
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(load());
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw unreadable(e);
    }
  }

  private @Nullable KeyStore load() throws IOException, GeneralSecurityException {
    if (isDefault()) {
      return null;
    }
    KeyStore keys =
        KeyStore.getInstance(storeType.isEmpty() ? KeyStore.getDefaultType() : storeType);
    try (InputStream in = open(pem.isEmpty() ? store : pem)) {
      if (pem.isEmpty()) {
        keys.load(in, storePassword.isEmpty() ? null : storePassword.toCharArray());
        return keys;
      }
      keys.load(null, null);
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        keys.setCertificateEntry("certificate" + keys.size(), each);
      }
    }
    return keys;
  }

  private static InputStream open(String place) throws IOException {
    if (place.startsWith(BEGIN)) {
      return new ByteArrayInputStream(place.getBytes(StandardCharsets.US_ASCII));
    } else if (!place.startsWith(CLASS_PATH)) {
      return isUrl(place)
          ? URI.create(place).toURL().openStream()
          : Files.newInputStream(Path.of(place));
    }
    InputStream resource =
        ClassLoader.getSystemResourceAsStream(place.substring(CLASS_PATH.length()));
    if (resource == null) {
      throw new IOException(place + " does not exist");
    }
    return resource;
  }

  private static boolean isUrl(String place) {
    return place.startsWith("file:");
  }

  private static MigrationException unreadable(Exception cause) {
    return new MigrationException(
        "cannot read the certificates that the source's URL names: " + cause, cause);
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return pem + store;
  }
}

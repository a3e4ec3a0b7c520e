package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.tls.CertificateFiles;
import io.phenixdb.jdbc.tls.TlsContexts;
import io.phenixdb.jdbc.url.ConnectionProperty;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** TLS as a connection's properties ask for it. Stateless. */
final class ClientTls {
  /** Keys read from PEM files need some password to be kept under. */
  private static final String OWN = "phenix";

  private ClientTls() {}

  /**
   * The sockets of a connection, or null without {@code ssl}.
   *
   * @throws SQLException 08001 when a file of the properties cannot be used
   */
  static @Nullable SSLSocketFactory sockets(Properties properties) throws SQLException {
    if (!ConnectionProperty.SSL.flag(properties)) {
      return null;
    }
    try {
      Path trust = path(ConnectionProperty.SSL_TRUST, properties);
      Path key = path(ConnectionProperty.SSL_KEY, properties);
      Path certificate = path(ConnectionProperty.SSL_CERTIFICATE, properties);
      KeyStore trusted =
          trust == null
              ? null
              : CertificateFiles.trusted(
                  trust, value(ConnectionProperty.SSL_TRUST_PASSWORD, properties));
      String password = ConnectionProperty.SSL_KEY_PASSWORD.in(properties);
      if (key == null) {
        return context(null, null, trusted);
      }
      return certificate == null
          ? context(CertificateFiles.identity(key, password), password, trusted)
          : context(CertificateFiles.identity(certificate, key, OWN), OWN, trusted);
    } catch (NoSuchFileException e) {
      throw refused("there is no file '" + e.getFile() + "' for TLS", e);
    } catch (IOException | GeneralSecurityException | InvalidPathException e) {
      throw refused("TLS cannot be set up: " + e.getMessage(), e);
    }
  }

  private static SSLSocketFactory context(
      @Nullable KeyStore identity, @Nullable String password, @Nullable KeyStore trusted)
      throws GeneralSecurityException {
    SSLContext context = TlsContexts.of(identity, password, trusted);
    return context.getSocketFactory();
  }

  private static @Nullable Path path(ConnectionProperty property, Properties properties) {
    String text = value(property, properties);
    return text == null ? null : Path.of(text);
  }

  private static @Nullable String value(ConnectionProperty property, Properties properties) {
    String text = property.in(properties);
    return text.isEmpty() ? null : text;
  }

  /** What a failed handshake means, as a sentence: 08001. */
  static SQLException failure(Object server, SSLException e) {
    return refused("no TLS connection to the server at " + server + ": " + why(e), e);
  }

  /** What a connection means that the server ends before its first answer: 08001. */
  static SQLException ended(Object server, Exception e) {
    return refused(
        "the server at "
            + server
            + " ended the TLS connection: "
            + e.getMessage()
            + "; if it demands a client's certificate, give one that it trusts with sslKey=FILE",
        e);
  }

  private static SQLException refused(String message, Exception cause) {
    return new SQLNonTransientConnectionException(message, "08001", cause);
  }

  private static String why(SSLException e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException) {
        return "its certificate has expired";
      } else if (cause instanceof CertificateNotYetValidException) {
        return "its certificate is not valid yet";
      } else if (cause instanceof CertPathBuilderException) {
        return "its certificate is not signed by an authority that this client trusts; give the certificate"
            + " authority with sslTrust=FILE";
      }
    }
    String text = String.valueOf(e.getMessage());
    Throwable cause = e.getCause();
    if (cause instanceof CertificateException) {
      return "its certificate does not fit: " + cause.getMessage();
    } else if (text.contains("certificate_required") || text.contains("bad_certificate")) {
      return "it demands a client's certificate that it trusts; give one with sslKey=FILE";
    } else if (text.contains("Unsupported or unrecognized SSL message")) {
      return "it does not speak TLS; leave out ssl=true";
    }
    return text;
  }
}

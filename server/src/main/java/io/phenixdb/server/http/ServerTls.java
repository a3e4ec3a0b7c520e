package io.phenixdb.server.http;

import io.phenixdb.jdbc.tls.CertificateFiles;
import io.phenixdb.jdbc.tls.TlsContexts;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.tier.encryption.PemIdentity;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/**
 * TLS of a server.
 *
 * @param clientCertificates whether clients must show a certificate that the context trusts
 * @param files where it was read, to be read again when they change; or null
 */
public record ServerTls(SSLContext context, boolean clientCertificates, @Nullable Files files) {
  private static final String OWN = "phenix";

  /**
   * The files of a server's TLS.
   *
   * @param keyStore PKCS12 with key and certificates, or null for PEM files
   * @param keyStorePassword its password
   * @param certificate PEM certificates, the own one first, or null with a key store
   * @param key PEM private key (not encrypted), or null with a key store
   * @param clientAuthority certificates that clients' must be signed by, PEM or PKCS12 without a
   *     password; null when clients need none
   */
  public record Files(
      @Nullable Path keyStore,
      String keyStorePassword,
      @Nullable Path certificate,
      @Nullable Path key,
      @Nullable Path clientAuthority) {

    /** Whether any of them is given. */
    public boolean given() {
      return keyStore != null || certificate != null || key != null || clientAuthority != null;
    }
  }

  /**
   * TLS with keys and certificates from files.
   *
   * @throws IllegalArgumentException when a file is missing among those given
   * @throws DatabaseException 58030 when one cannot be used
   */
  public static ServerTls of(Files files) {
    boolean pem = files.certificate() != null || files.key() != null;
    boolean complete =
        files.keyStore() != null ? !pem : files.certificate() != null && files.key() != null;
    if (!complete) {
      throw new IllegalArgumentException(
          "TLS needs either a key store, or a certificate and a key");
    }
    try {
      Path clients = files.clientAuthority();
      KeyStore trusted = clients == null ? null : CertificateFiles.trusted(clients, null);
      Path store = files.keyStore();
      SSLContext context =
          store != null
              ? TlsContexts.of(
                  CertificateFiles.identity(store, files.keyStorePassword()),
                  files.keyStorePassword(),
                  trusted)
              : TlsContexts.of(identity(files), OWN, trusted);
      return new ServerTls(context, trusted != null, files);
    } catch (NoSuchFileException e) {
      throw unusable("there is no file '" + e.getFile() + "'", e);
    } catch (IOException | GeneralSecurityException e) {
      throw unusable(String.valueOf(e.getMessage()), e);
    }
  }

  /** What the web server takes its certificates from. */
  SslContextFactory.Server contextFactory() {
    SslContextFactory.Server factory = new SslContextFactory.Server();
    factory.setSslContext(context);
    factory.setIncludeProtocols(TlsContexts.PROTOCOL);
    factory.setNeedClientAuth(clientCertificates);
    return factory;
  }

  private static KeyStore identity(Files files) throws IOException, GeneralSecurityException {
    Path certificate = files.certificate();
    Path key = files.key();
    if (certificate == null || key == null) {
      throw new IllegalArgumentException("TLS needs a certificate and a key");
    }
    PemIdentity identity = PemIdentity.read(certificate, key);
    return CertificateFiles.identity(
        identity.chain().toArray(Certificate[]::new),
        identity.key(),
        OWN,
        "the key in " + key + " is not that of the certificate in " + certificate);
  }

  private static DatabaseException unusable(String why, Exception cause) {
    return new DatabaseException(SqlState.IO_ERROR, "TLS cannot be set up: " + why, cause);
  }
}

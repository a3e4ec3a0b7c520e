package io.phenixdb.server.enrol;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * TLS between nodes that have no common authority yet. It authenticates nobody: {@link
 * ProvenChannel} does, before anything else is sent.
 */
final class AnonymousTls implements X509TrustManager {
  private static final char[] NO_PASSWORD = {};

  private AnonymousTls() {}

  /** A context with a throw-away certificate, which accepts any other. */
  static SSLContext context(Instant now) throws GeneralSecurityException, IOException {
    KeyPair keys = Authority.newKeys();
    Certificate certificate =
        Authority.create(now).issue("enrolment", "invalid", keys.getPublic(), now);
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry("enrolment", keys.getPrivate(), NO_PASSWORD, new Certificate[] {certificate});
    KeyManagerFactory managers =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(store, NO_PASSWORD);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(managers.getKeyManagers(), new TrustManager[] {new AnonymousTls()}, null);
    return context;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) {}

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) {}

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}

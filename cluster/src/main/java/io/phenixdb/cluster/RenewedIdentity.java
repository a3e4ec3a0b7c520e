package io.phenixdb.cluster;

import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.tier.encryption.PemIdentity;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's key and certificate, which are read again for each TLS handshake. Thread-safe. */
final class RenewedIdentity extends X509ExtendedKeyManager {
  private static final Logger LOGGER = LoggerFactory.getLogger(RenewedIdentity.class);
  private static final String ALIAS = "node";

  private final ClusterOptions.Tls files;
  private volatile PemIdentity identity;

  RenewedIdentity(ClusterOptions.Tls files) throws IOException, GeneralSecurityException {
    this.files = files;
    this.identity = PemIdentity.read(files.certificate(), files.key());
  }

  /** Only a certificate for the same key is taken over, so that the two always fit. */
  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    try {
      List<X509Certificate> chain = PemIdentity.certificates(files.certificate());
      if (chain.getFirst().getPublicKey().equals(identity.chain().getFirst().getPublicKey())) {
        identity = new PemIdentity(identity.key(), chain);
      }
    } catch (IOException | GeneralSecurityException e) {
      LOGGER.warn("the old certificate stays in use: {}", e.getMessage());
    }
    return identity.chain().toArray(X509Certificate[]::new);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return identity.key();
  }

  private @Nullable String aliasFor(String... keyTypes) {
    return List.of(keyTypes).contains(identity.key().getAlgorithm()) ? ALIAS : null;
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal[] issuers, SSLEngine engine) {
    return aliasFor(keyType);
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal[] issuers, SSLEngine engine) {
    return aliasFor(keyTypes);
  }

  @Override
  public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
    return aliasFor(keyType);
  }

  @Override
  public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
    return aliasFor(keyTypes);
  }

  @Override
  public String[] getServerAliases(String keyType, Principal[] issuers) {
    return new String[] {ALIAS};
  }

  @Override
  public String[] getClientAliases(String keyType, Principal[] issuers) {
    return new String[] {ALIAS};
  }
}

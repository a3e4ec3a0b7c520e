package io.phenixdb.server.enrol;

import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.runtime.file.PrivateFiles;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.tier.encryption.PemIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files of an enrolled node. Each is replaced atomically, and only its owner can read it.
 */
record Credentials(Path folder) {
  ClusterOptions.Tls files() {
    return new ClusterOptions.Tls(
        folder.resolve("node.key"), folder.resolve("node.crt"), folder.resolve("ca.crt"));
  }

  private Path authorityKey() {
    return folder.resolve("ca.key");
  }

  /** The authority, or null before the node has enrolled. */
  @Nullable Authority authority() throws IOException, GeneralSecurityException {
    if (!Files.exists(files().certificate())) {
      return null;
    }
    PemIdentity identity = PemIdentity.read(files().authority(), authorityKey());
    return new Authority(identity.key(), identity.chain().getFirst());
  }

  X509Certificate certificate() throws IOException, GeneralSecurityException {
    return PemIdentity.certificates(files().certificate()).getFirst();
  }

  /** The node's certificate comes last: with it, all files are there. */
  void store(Authority authority, PrivateKey key, X509Certificate certificate)
      throws IOException, GeneralSecurityException {
    PrivateFiles.createFolders(folder);
    write(authorityKey(), "PRIVATE KEY", authority.key().getEncoded());
    write(files().authority(), "CERTIFICATE", authority.certificate().getEncoded());
    write(files().key(), "PRIVATE KEY", key.getEncoded());
    store(certificate);
  }

  void store(X509Certificate certificate) throws IOException, GeneralSecurityException {
    write(files().certificate(), "CERTIFICATE", certificate.getEncoded());
  }

  private static void write(Path file, String label, byte[] der) throws IOException {
    String text =
        "-----BEGIN "
            + label
            + "-----\n"
            + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der)
            + "\n-----END "
            + label
            + "-----\n";
    DurableFiles.replace(new LocalDisk(), file, text.getBytes(StandardCharsets.US_ASCII));
  }
}

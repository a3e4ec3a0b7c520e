package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Keys and certificates made by the JDK's keytool in a test's folder. */
public record TestKeys(Path folder) {
  public static final String PASSWORD = "keystore-password";

  /** Makes a PKCS12 file with a new key under a self-signed certificate. */
  public void store(String name, String... options) throws IOException, InterruptedException {
    generate(name, name, options);
  }

  /** Makes PEM files of a new key under a certificate that the key of a store has signed. */
  void signed(String name, String signer, String... options) throws Exception {
    List<String> all = new ArrayList<>(List.of("-signer", signer));
    all.addAll(List.of(options));
    generate(signer, name, all.toArray(String[]::new));
    KeyStore store = open(signer);
    pem(name + ".crt", "CERTIFICATE", store.getCertificate(name).getEncoded());
    pem(name + ".key", "PRIVATE KEY", store.getKey(name, PASSWORD.toCharArray()).getEncoded());
  }

  private void generate(String store, String name, String... options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-alias", name, "-keyalg", "EC", "-storetype", "PKCS12"));
    command.addAll(List.of("-keystore", folder.resolve(store + ".p12").toString()));
    command.addAll(List.of("-storepass", PASSWORD, "-dname", "CN=" + name));
    command.addAll(List.of(options));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, keytool.waitFor(), output);
  }

  /** The certificate of a store as a PEM file. */
  Path certificate(String name) throws IOException, GeneralSecurityException {
    return pem(name + ".crt", "CERTIFICATE", open(name).getCertificate(name).getEncoded());
  }

  /** The key of a store as a PEM file. */
  Path key(String name) throws IOException, GeneralSecurityException {
    byte[] key = open(name).getKey(name, PASSWORD.toCharArray()).getEncoded();
    return pem(name + ".key", "PRIVATE KEY", key);
  }

  private KeyStore open(String name) throws IOException, GeneralSecurityException {
    return KeyStore.getInstance(folder.resolve(name + ".p12").toFile(), PASSWORD.toCharArray());
  }

  private Path pem(String file, String kind, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder().encodeToString(content);
    return Files.writeString(
        folder.resolve(file),
        "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n");
  }
}

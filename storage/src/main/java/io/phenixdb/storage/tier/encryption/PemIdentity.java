package io.phenixdb.storage.tier.encryption;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A private key with its certificates, read from PEM files. The key may be in PKCS#8, PKCS#1 (RSA)
 * or SEC 1 (elliptic curves) form, and is not encrypted.
 *
 * @param chain the key's own certificate first
 */
public record PemIdentity(PrivateKey key, List<X509Certificate> chain) {
  private static final Pattern KEY =
      Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END ");

  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

  public PemIdentity {
    chain = List.copyOf(chain);
  }

  /** Reads both files; the message of an exception names the file that cannot be used. */
  public static PemIdentity read(Path certificate, Path key)
      throws IOException, GeneralSecurityException {
    List<X509Certificate> chain = certificates(certificate);
    Matcher pem = KEY.matcher(Files.readString(key, StandardCharsets.ISO_8859_1));
    if (!pem.find()) {
      throw new InvalidKeySpecException(
          key + " holds no unencrypted PRIVATE KEY in PKCS8, PKCS1 or SEC1 form");
    }
    PublicKey publicKey = chain.getFirst().getPublicKey();
    try {
      byte[] der = Base64.getMimeDecoder().decode(pem.group(2));
      byte[] pkcs8 = pem.group(1) == null ? der : toPkcs8(der, publicKey);
      KeyFactory factory = KeyFactory.getInstance(publicKey.getAlgorithm());
      return new PemIdentity(factory.generatePrivate(new PKCS8EncodedKeySpec(pkcs8)), chain);
    } catch (InvalidKeySpecException | IllegalArgumentException e) {
      throw new InvalidKeySpecException(
          key + " holds no " + publicKey.getAlgorithm() + " key, which " + certificate + " needs",
          e);
    }
  }

  /** The certificates of a PEM file, at least one. */
  public static List<X509Certificate> certificates(Path file)
      throws IOException, CertificateException {
    try (InputStream in = Files.newInputStream(file)) {
      List<X509Certificate> all =
          CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
              .map(X509Certificate.class::cast)
              .toList();
      if (all.isEmpty()) {
        throw new CertificateException("it is empty");
      }
      return all;
    } catch (CertificateException e) {
      throw new CertificateException(file + " holds no certificate: " + e.getMessage(), e);
    }
  }

  /** PKCS#8 is a version, the AlgorithmIdentifier that the public key begins with, and the key. */
  private static byte[] toPkcs8(byte[] key, PublicKey publicKey) {
    byte[] info = publicKey.getEncoded();
    int start = contentOffset(info, 0);
    ByteArrayOutputStream fields = new ByteArrayOutputStream();
    fields.writeBytes(VERSION_0);
    fields.write(info, start, contentOffset(info, start) + contentLength(info, start) - start);
    fields.writeBytes(der(OCTET_STRING, key));
    return der(SEQUENCE, fields.toByteArray());
  }

  private static int contentOffset(byte[] der, int tag) {
    return tag + 2 + (der[tag + 1] < 0 ? der[tag + 1] & 0x7F : 0);
  }

  private static int contentLength(byte[] der, int tag) {
    return der[tag + 1] >= 0
        ? der[tag + 1]
        : new BigInteger(1, der, tag + 2, der[tag + 1] & 0x7F).intValueExact();
  }

  private static byte[] der(int tag, byte[] content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / Byte.SIZE;
    if (content.length >= 0x80) {
      out.write(0x80 | lengthBytes);
    }
    for (int i = Math.max(1, lengthBytes) - 1; i >= 0; i--) {
      out.write(content.length >>> (Byte.SIZE * i));
    }
    out.writeBytes(content);
    return out.toByteArray();
  }
}

package io.phenixdb.server.enrol;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.UUID;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.IPAddress;

/** The certificate authority of a cluster. Its keys are ECDSA keys on P-256. Immutable. */
record Authority(PrivateKey key, X509Certificate certificate) {
  static final Duration NODE_LIFETIME = Duration.ofDays(30);
  private static final Duration OWN_LIFETIME = Duration.ofDays(30 * 365);

  /** A certificate is also valid on a machine whose clock is this far behind. */
  private static final Duration CLOCK_SKEW = Duration.ofHours(1);

  private static final int SERIAL_BITS = 127;
  private static final AlgorithmIdentifier ECDSA =
      new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);

  static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    return generator.generateKeyPair();
  }

  /** A new authority with a self-signed certificate. */
  static Authority create(Instant now) throws GeneralSecurityException, IOException {
    KeyPair keys = newKeys();
    X500Name name = name("PhenixDB cluster " + UUID.randomUUID());
    ExtensionsGenerator extensions = new ExtensionsGenerator();
    extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
    extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
    V3TBSCertificateGenerator fields = fields(name, keys.getPublic(), now, OWN_LIFETIME);
    fields.setIssuer(name);
    fields.setExtensions(extensions.generate());
    return new Authority(
        keys.getPrivate(), sign(fields.generateTBSCertificate(), keys.getPrivate()));
  }

  /** A certificate with which a node is both a TLS server and a TLS client. */
  X509Certificate issue(String nodeId, String host, PublicKey nodeKey, Instant now)
      throws GeneralSecurityException, IOException {
    String address = host.replace("[", "").replace("]", "");
    int kind = IPAddress.isValid(address) ? GeneralName.iPAddress : GeneralName.dNSName;
    ExtensionsGenerator extensions = new ExtensionsGenerator();
    extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
    extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    extensions.addExtension(
        Extension.extendedKeyUsage,
        false,
        new ExtendedKeyUsage(
            new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}));
    extensions.addExtension(
        Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName(kind, address)));
    V3TBSCertificateGenerator fields = fields(name("node " + nodeId), nodeKey, now, NODE_LIFETIME);
    fields.setIssuer(X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded()));
    fields.setExtensions(extensions.generate());
    return sign(fields.generateTBSCertificate(), key);
  }

  private static X500Name name(String commonName) {
    return new X500NameBuilder().addRDN(BCStyle.CN, commonName).build();
  }

  private static V3TBSCertificateGenerator fields(
      X500Name subject, PublicKey key, Instant now, Duration lifetime) {
    V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
    fields.setSerialNumber(
        new ASN1Integer(new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE)));
    fields.setSignature(ECDSA);
    fields.setSubject(subject);
    fields.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(key.getEncoded()));
    fields.setStartDate(new Time(Date.from(now.minus(CLOCK_SKEW))));
    fields.setEndDate(new Time(Date.from(now.plus(lifetime))));
    return fields;
  }

  private static X509Certificate sign(TBSCertificate fields, PrivateKey key)
      throws GeneralSecurityException, IOException {
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(key);
    signature.update(fields.getEncoded(ASN1Encoding.DER));
    return decode(
        new DERSequence(new ASN1Encodable[] {fields, ECDSA, new DERBitString(signature.sign())})
            .getEncoded(ASN1Encoding.DER));
  }

  /** The certificate of its DER encoding. */
  static X509Certificate decode(byte[] der) throws GeneralSecurityException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
  }

  @Override
  public String toString() {
    return certificate.getSubjectX500Principal().getName();
  }
}

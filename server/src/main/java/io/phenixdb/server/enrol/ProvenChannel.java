package io.phenixdb.server.enrol;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLSocket;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.agreement.jpake.JPAKEParticipant;
import org.bouncycastle.crypto.agreement.jpake.JPAKERound1Payload;
import org.bouncycastle.crypto.agreement.jpake.JPAKERound2Payload;
import org.bouncycastle.crypto.agreement.jpake.JPAKERound3Payload;

/**
 * A TLS connection whose ends prove to each other that they know the join secret. Confined to one
 * thread.
 *
 * <ol>
 *   <li>Both run the three rounds of J-PAKE (RFC 8236). They get the same key only if they have the
 *       same secret, and an impostor can test one guess.
 *   <li>With that key, each authenticates the connection's exporter value (RFC 9266). A relay that
 *       terminates TLS has two connections with different values.
 * </ol>
 *
 * <p>A message is a sequence of fields, each a 16-bit length and its bytes.
 * docs/formats/enrolment.md lists them.
 */
final class ProvenChannel {
  private static final int MAX_FIELD_BYTES = 4_096;
  private static final String HMAC = "HmacSHA256";

  /** The two ends; their names are the participant ids of J-PAKE. */
  enum Side {
    JOINER,
    MEMBER
  }

  private final SSLSocket socket;
  private final DataInputStream in;
  private final DataOutputStream out;

  ProvenChannel(SSLSocket socket) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
  }

  /**
   * Runs the proof.
   *
   * @throws DatabaseException 28P01 if the secrets differ, 28000 if TLS does not reach from end to
   *     end, 08P01 for an invalid proof
   */
  void prove(Side side, String secret) throws IOException, GeneralSecurityException {
    String other = (side == Side.JOINER ? Side.MEMBER : Side.JOINER).name();
    JPAKEParticipant own = new JPAKEParticipant(side.name(), secret.toCharArray());
    BigInteger key = agree(own, other);
    write(own.createRound3PayloadToSend(key).getMacTag());
    try {
      own.validateRound3PayloadReceived(new JPAKERound3Payload(other, number()), key);
    } catch (CryptoException e) {
      throw new DatabaseException(SqlState.INVALID_PASSWORD, "the join secrets differ", e);
    }
    write(binding(key, side.name()));
    if (!MessageDigest.isEqual(read(), binding(key, other))) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION,
          "a relay between the nodes terminates TLS; connect them directly");
    }
  }

  private BigInteger agree(JPAKEParticipant own, String other) throws IOException {
    try {
      JPAKERound1Payload first = own.createRound1PayloadToSend();
      write(first.getGx1(), first.getGx2());
      write(first.getKnowledgeProofForX1());
      write(first.getKnowledgeProofForX2());
      own.validateRound1PayloadReceived(
          new JPAKERound1Payload(other, number(), number(), proof(), proof()));
      JPAKERound2Payload second = own.createRound2PayloadToSend();
      write(second.getA());
      write(second.getKnowledgeProofForX2s());
      own.validateRound2PayloadReceived(new JPAKERound2Payload(other, number(), proof()));
      return own.calculateKeyingMaterial();
    } catch (CryptoException | ArithmeticException | NumberFormatException e) {
      throw new DatabaseException(SqlState.PROTOCOL_VIOLATION, "a message of J-PAKE is invalid", e);
    }
  }

  private byte[] binding(BigInteger key, String side) throws IOException, GeneralSecurityException {
    Mac mac = Mac.getInstance(HMAC);
    mac.init(
        new SecretKeySpec(MessageDigest.getInstance("SHA-256").digest(key.toByteArray()), HMAC));
    mac.update(side.getBytes(StandardCharsets.US_ASCII));
    return mac.doFinal(
        ((ExtendedSSLSession) socket.getSession())
            .exportKeyingMaterialData("EXPORTER-Channel-Binding", new byte[0], 32));
  }

  private BigInteger[] proof() throws IOException {
    return new BigInteger[] {number(), number()};
  }

  private BigInteger number() throws IOException {
    return new BigInteger(read());
  }

  private void write(BigInteger... numbers) throws IOException {
    for (BigInteger number : numbers) {
      write(number.toByteArray());
    }
  }

  void write(String text) throws IOException {
    write(text.getBytes(StandardCharsets.UTF_8));
  }

  void write(byte[] field) throws IOException {
    out.writeShort(field.length);
    out.write(field);
    out.flush();
  }

  String readText() throws IOException {
    return new String(read(), StandardCharsets.UTF_8);
  }

  byte[] read() throws IOException {
    int length = in.readUnsignedShort();
    if (length > MAX_FIELD_BYTES) {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION,
          "a field has " + length + " bytes; the limit is " + MAX_FIELD_BYTES);
    }
    byte[] field = new byte[length];
    in.readFully(field);
    return field;
  }
}

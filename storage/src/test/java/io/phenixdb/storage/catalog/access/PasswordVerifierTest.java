package io.phenixdb.storage.catalog.access;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.security.SecureRandom;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class PasswordVerifierTest {
  @Test
  void bothPartsOfAVerifierKnowThePassword() {
    String verifier = PasswordVerifier.of("wonderland", new SecureRandom());
    assertTrue(PasswordVerifier.matches("wonderland", verifier));
    assertFalse(PasswordVerifier.matches("Wonderland", verifier));
    ScramVerifier scram = PasswordVerifier.scram(verifier);
    assertNotNull(scram);
    ScramVerifier again = ScramVerifier.of("wonderland", scram.salt(), scram.iterations());
    assertArrayEquals(again.storedKey(), scram.storedKey());
    assertArrayEquals(again.serverKey(), scram.serverKey());
  }

  /** As releases before the PostgreSQL port have stored it: the password is {@code wonderland}. */
  @Test
  void aVerifierOfAnEarlierReleaseStillWorks() {
    String whole = PasswordVerifier.of("wonderland", new SecureRandom());
    String earlier = whole.substring(0, whole.indexOf("$SCRAM"));
    assertEquals(6, earlier.split("\\$", -1).length);
    assertTrue(PasswordVerifier.matches("wonderland", earlier));
    assertNull(PasswordVerifier.scram(earlier));
  }

  @Test
  void aDamagedVerifierIsAnError() {
    String damaged = PasswordVerifier.of("x", new SecureRandom()).replaceFirst("15000:", "");
    assertEquals(
        SqlState.DATA_CORRUPTED,
        assertThrows(DatabaseException.class, () -> PasswordVerifier.scram(damaged)).state());
  }

  /** The exchange of RFC 7677, section 3: user {@code user}, password {@code pencil}. */
  @Test
  void theExampleOfTheStandardIsAccepted() {
    Base64.Decoder base64 = Base64.getDecoder();
    ScramVerifier verifier =
        ScramVerifier.of("pencil", base64.decode("W22ZaJ0SNY7soEsUEjb6gQ=="), 4096);
    String nonce = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    String messages =
        "n=user,r=rOprNGfwEbeRWgbNEkqO,r="
            + nonce
            + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096,c=biws,r="
            + nonce;
    byte[] proof = base64.decode("dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");
    assertTrue(verifier.accepts(proof, messages));
    assertFalse(verifier.accepts(proof, messages + "x"));
    assertArrayEquals(
        base64.decode("6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="),
        verifier.signature(messages));
  }

  @Test
  void aVariationSelectorIsDroppedUnlessSaslprepForbidsThePassword() {
    byte[] salt = {1};
    assertEquals(
        ScramVerifier.of("a\u2764", salt, 1).text(),
        ScramVerifier.of("a\u2764\ufe0f", salt, 1).text());
    assertNotEquals(
        ScramVerifier.of("a\ud83d\udd77", salt, 1).text(),
        ScramVerifier.of("a\ud83d\udd77\ufe0f", salt, 1).text());
  }
}

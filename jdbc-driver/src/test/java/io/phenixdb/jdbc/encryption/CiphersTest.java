package io.phenixdb.jdbc.encryption;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Random;
import javax.crypto.AEADBadTagException;
import org.junit.jupiter.api.Test;

class CiphersTest {
  private static byte[] hex(String text) {
    return HexFormat.of().parseHex(text);
  }

  private static void assertSiv(String key, byte[] plain, String sealed, byte[]... associated)
      throws Exception {
    AesSiv cipher = new AesSiv(hex(key));
    assertArrayEquals(hex(sealed), cipher.encrypt(plain, associated));
    assertArrayEquals(plain, cipher.decrypt(hex(sealed), associated));
    for (int i = 0; i < sealed.length() / 2; i++) {
      byte[] changed = hex(sealed);
      changed[i] ^= 1;
      assertThrows(AEADBadTagException.class, () -> cipher.decrypt(changed, associated));
    }
  }

  @Test
  void sivGivesTheDeterministicVectorOfRfc5297() throws Exception {
    assertSiv(
        "fffefdfcfbfaf9f8f7f6f5f4f3f2f1f0f0f1f2f3f4f5f6f7f8f9fafbfcfdfeff",
        hex("112233445566778899aabbccddee"),
        "85632d07c6e8f37f950acd320a2ecc9340c02b9690c4dc04daef7f6afe5c",
        hex("101112131415161718191a1b1c1d1e1f2021222324252627"));
  }

  @Test
  void sivGivesTheNonceBasedVectorOfRfc5297() throws Exception {
    assertSiv(
        "7f7e7d7c7b7a79787776757473727170404142434445464748494a4b4c4d4e4f",
        "this is some plaintext to encrypt using SIV-AES".getBytes(StandardCharsets.US_ASCII),
        "7bdb6e3b432667eb06f4d14bff2fbd0fcb900f2fddbe404326601965c889bf17dba77ceb094fa663b7a3f748ba8af829ea64ad544a272e9c485b62a3fd5c0d",
        hex("00112233445566778899aabbccddeeffdeaddadadeaddadaffeeddccbbaa99887766554433221100"),
        hex("102030405060708090a0"),
        hex("09f911029d74e35bd84156c5635688c0"));
  }

  @Test
  void paillierAgreesWithItsDefinition() {
    Random random = new Random(1);
    PaillierKey key =
        new PaillierKey(
            BigInteger.probablePrime(128, random), BigInteger.probablePrime(128, random));
    BigInteger n = key.modulus();
    BigInteger square = n.pow(2);
    for (int i = 0; i < 100; i++) {
      BigInteger m = BigInteger.valueOf(random.nextLong());
      BigInteger r = new BigInteger(250, random);
      BigInteger c =
          n.add(BigInteger.ONE).modPow(m.mod(n), square).multiply(r.modPow(n, square)).mod(square);
      assertEquals(c, key.encrypt(m, r));
      assertEquals(m, key.decrypt(c));
    }
  }
}

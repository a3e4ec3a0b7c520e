package io.phenixdb.jdbc.encryption;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.List;

/**
 * A private key of Paillier's scheme with the generator n + 1. It computes modulo the squares of
 * both primes and combines the results, as section 7 of the paper does for decryption. Thread-safe.
 */
final class PaillierKey {
  private final BigInteger p;
  private final BigInteger q;
  private final BigInteger n;
  private final SecureRandom random = new SecureRandom();

  PaillierKey(BigInteger p, BigInteger q) {
    this.p = p;
    this.q = q;
    this.n = p.multiply(q);
  }

  BigInteger modulus() {
    return n;
  }

  PaillierCiphertext encrypt(List<BigDecimal> numbers) {
    int scale = PaillierCiphertext.scaleOf(numbers);
    return new PaillierCiphertext(
        n,
        scale,
        numbers.stream()
            .map(number -> encrypt(number.setScale(scale).unscaledValue(), randomUnit()))
            .toList());
  }

  private BigInteger randomUnit() {
    BigInteger r;
    do {
      r = new BigInteger(n.bitLength(), random);
    } while (r.signum() == 0 || r.compareTo(n) >= 0);
    return r;
  }

  /** (1 + mn) r^n mod n^2. */
  BigInteger encrypt(BigInteger m, BigInteger r) {
    BigInteger mask = combine(r.modPow(n, p.pow(2)), p.pow(2), r.modPow(n, q.pow(2)), q.pow(2));
    return m.mod(n).multiply(n).add(BigInteger.ONE).multiply(mask).mod(n.pow(2));
  }

  List<BigDecimal> decrypt(PaillierCiphertext ciphertext) {
    return ciphertext.components().stream()
        .map(each -> new BigDecimal(decrypt(each), ciphertext.scale()))
        .toList();
  }

  /** The upper half of the residues stands for the negative numbers. */
  BigInteger decrypt(BigInteger c) {
    BigInteger m = combine(residue(c, p, q), p, residue(c, q, p), q);
    return m.compareTo(n.shiftRight(1)) > 0 ? m.subtract(n) : m;
  }

  private static BigInteger residue(BigInteger c, BigInteger prime, BigInteger other) {
    BigInteger logarithm =
        c.modPow(prime.subtract(BigInteger.ONE), prime.pow(2))
            .subtract(BigInteger.ONE)
            .divide(prime);
    return logarithm.multiply(other.negate().modInverse(prime)).mod(prime);
  }

  /** The Chinese remainder theorem. */
  private static BigInteger combine(
      BigInteger a, BigInteger modulusA, BigInteger b, BigInteger modulusB) {
    return b.subtract(a)
        .multiply(modulusA.modInverse(modulusB))
        .mod(modulusB)
        .multiply(modulusA)
        .add(a);
  }
}

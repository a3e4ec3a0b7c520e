package io.phenixdb.storage.index.gpu;

/**
 * The instructions of PTX that compute a value. Values of 32 bits are held without a sign, floats
 * by their bits, predicates as 0 and 1.
 */
final class PtxOperations {
  private static final long WORD = 0xffff_ffffL;

  private PtxOperations() {}

  /** The result for up to three operands. */
  interface Operation {
    long apply(long a, long b, long c);
  }

  /** The instruction of a name; throws for one that is not known. */
  static Operation named(String name) {
    return switch (name) {
      case "mov.u32", "mov.f32", "cvta.to.global.u64" -> (a, b, c) -> a;
      case "selp.b32", "selp.f32" -> (a, b, c) -> c != 0 ? a : b;
      case "add.u64" -> (a, b, c) -> a + b;
      case "add.u32" -> (a, b, c) -> (a + b) & WORD;
      case "sub.u32" -> (a, b, c) -> (a - b) & WORD;
      case "div.u32" -> (a, b, c) -> a / b;
      case "rem.u32" -> (a, b, c) -> a % b;
      case "mad.lo.u32" -> (a, b, c) -> (a * b + c) & WORD;
      case "mad.wide.u32" -> (a, b, c) -> a * b + c;
      case "shl.b32" -> (a, b, c) -> (a << b) & WORD;
      case "shr.u32" -> (a, b, c) -> a >>> b;
      case "and.b32", "and.pred" -> (a, b, c) -> a & b;
      case "or.pred" -> (a, b, c) -> a | b;
      case "add.rn.f32" -> (a, b, c) -> bits(real(a) + real(b));
      case "sub.rn.f32" -> (a, b, c) -> bits(real(a) - real(b));
      case "div.rn.f32" -> (a, b, c) -> bits(real(a) / real(b));
      case "fma.rn.f32" -> (a, b, c) -> bits(Math.fma(real(a), real(b), real(c)));
      case "sqrt.rn.f32" -> (a, b, c) -> bits((float) Math.sqrt(real(a)));
      case "abs.f32" -> (a, b, c) -> bits(Math.abs(real(a)));
      case "neg.f32" -> (a, b, c) -> bits(-real(a));
      case "min.f32" -> (a, b, c) -> Float.isNaN(real(a)) || real(b) < real(a) ? b : a;
      case "max.f32" -> (a, b, c) -> Float.isNaN(real(a)) || real(b) > real(a) ? b : a;
      case "setp.eq.u32" -> (a, b, c) -> flag(a == b);
      case "setp.ne.u32" -> (a, b, c) -> flag(a != b);
      case "setp.ge.u32" -> (a, b, c) -> flag(a >= b);
      case "setp.lt.s32" -> (a, b, c) -> flag((int) a < (int) b);
      case "setp.gt.s32" -> (a, b, c) -> flag((int) a > (int) b);
      case "setp.eq.f32" -> (a, b, c) -> flag(real(a) == real(b));
      case "setp.neu.f32" -> (a, b, c) -> flag(real(a) != real(b));
      case "setp.lt.f32" -> (a, b, c) -> flag(real(a) < real(b));
      case "setp.le.f32" -> (a, b, c) -> flag(real(a) <= real(b));
      case "setp.gt.f32" -> (a, b, c) -> flag(real(a) > real(b));
      case "setp.ge.f32" -> (a, b, c) -> flag(real(a) >= real(b));
      case "setp.gtu.f32" -> (a, b, c) -> flag(!(real(a) <= real(b)));
      default -> throw new IllegalArgumentException("unknown instruction " + name);
    };
  }

  private static float real(long bits) {
    return Float.intBitsToFloat((int) bits);
  }

  private static long bits(float value) {
    return Float.floatToRawIntBits(value) & WORD;
  }

  private static long flag(boolean holds) {
    return holds ? 1 : 0;
  }
}

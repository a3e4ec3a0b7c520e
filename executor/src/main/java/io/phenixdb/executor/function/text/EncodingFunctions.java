package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.BinaryText;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.parser.text.UnicodeEscapes;
import io.phenixdb.planner.catalog.builtin.EncodingFunction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Functions that write values as text: ENCODE and DECODE, FORMAT, quotes, CONCAT. */
public final class EncodingFunctions {
  private static final Pattern BLANKS = Pattern.compile("\\s");
  private static final Pattern PLAIN_NAME = Pattern.compile("[a-z_][a-z0-9_]*+");

  private EncodingFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(EncodingFunction function) {
    return switch (function) {
      case MD5 -> args -> (row, out) -> out.appendString(Md5.hex(args, row));
      case SHA224 -> args -> digest(args, "SHA-224");
      case SHA256 -> args -> digest(args, "SHA-256");
      case SHA384 -> args -> digest(args, "SHA-384");
      case SHA512 -> args -> digest(args, "SHA-512");
      case TO_HEX -> TextFunctions::hex;
      case ENCODE -> args -> (row, out) -> out.appendString(encode(args, row));
      case DECODE ->
          args ->
              (row, out) -> {
                byte[] bytes = decode(args.string(0, row), args.string(1, row));
                out.appendBytes(bytes, 0, bytes.length);
              };
      case CONVERT_FROM ->
          args -> (row, out) -> out.appendString(CharacterFunctions.decoded(args, row));
      case CONVERT_TO -> CharacterFunctions::convertTo;
      case NORMALIZE -> CharacterFunctions::normalize;
      case IS_NORMALIZED -> CharacterFunctions::isNormalized;
      case UNACCENT -> args -> (row, out) -> out.appendString(Unaccent.of(args.string(0, row)));
      case UNISTR -> args -> (row, out) -> out.appendString(unescaped(args.string(0, row)));
      case GET_BYTE -> args -> BinaryFunctions.get(args, Byte.SIZE);
      case GET_BIT -> args -> BinaryFunctions.get(args, 1);
      case SET_BYTE -> args -> BinaryFunctions.set(args, Byte.SIZE);
      case SET_BIT -> args -> BinaryFunctions.set(args, 1);
      case TRIM_BYTES -> args -> BinaryFunctions.trim(args, true, true);
      case TRIM_LEADING_BYTES -> args -> BinaryFunctions.trim(args, true, false);
      case TRIM_TRAILING_BYTES -> args -> BinaryFunctions.trim(args, false, true);
      case QUOTE_LITERAL -> args -> (row, out) -> out.appendString(literal(args.string(0, row)));
      case QUOTE_IDENT -> args -> (row, out) -> out.appendString(identifier(args.string(0, row)));
    };
  }

  static @Nullable String text(Arguments args, int argument, int row) {
    return ValueText.standard(
        args.column(argument), args.position(argument, row), args.context().zone());
  }

  private static RowFunction digest(Arguments args, String algorithm) {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw Errors.notSupported("this Java runtime lacks " + algorithm);
    }
    return (row, out) -> {
      int start = args.start(0, row);
      digest.update(args.bytes(0), start, args.end(0, row) - start);
      byte[] hash = digest.digest();
      out.appendBytes(hash, 0, hash.length);
    };
  }

  private static String encode(Arguments args, int row) {
    byte[] bytes = Arrays.copyOfRange(args.bytes(0), args.start(0, row), args.end(0, row));
    String format = args.string(1, row);
    return switch (format.toLowerCase(Locale.ROOT)) {
      case "hex" -> HexFormat.of().formatHex(bytes);
      case "base64" ->
          Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(bytes); // lines as in MIME
      case "escape" -> escaped(bytes);
      default -> throw unknown(format);
    };
  }

  private static byte[] decode(String text, String format) {
    try {
      return switch (format.toLowerCase(Locale.ROOT)) {
        case "hex" -> HexFormat.of().parseHex(BLANKS.matcher(text).replaceAll(""));
        case "base64" -> Base64.getDecoder().decode(BLANKS.matcher(text).replaceAll(""));
        case "escape" -> BinaryText.unescape(text, true);
        default -> throw unknown(format);
      };
    } catch (IllegalArgumentException e) {
      throw new DatabaseException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "the text is not encoded as " + format + ": " + e.getMessage(),
          e);
    }
  }

  private static DatabaseException unknown(String format) {
    return Errors.invalidArgument(
        "'" + format + "' is no encoding of binary values: use hex, base64 or escape");
  }

  private static String escaped(byte[] bytes) {
    StringBuilder out = new StringBuilder();
    for (byte b : bytes) {
      if (b == '\\') {
        out.append("\\\\");
      } else if (b == 0 || b < 0) {
        out.append('\\').append(b >> 6 & 3).append(b >> 3 & 7).append(b & 7);
      } else {
        out.append((char) b);
      }
    }
    return out.toString();
  }

  private static String unescaped(String text) {
    try {
      return UnicodeEscapes.decode(text, '\\', true);
    } catch (IllegalArgumentException e) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR, "unistr cannot read its argument: " + e.getMessage(), e);
    }
  }

  static String literal(String text) {
    String quoted = "'" + text.replace("'", "''") + "'";
    return text.indexOf('\\') < 0 ? quoted : "E" + quoted.replace("\\", "\\\\");
  }

  /** A name as SQL writes it: between quotes where it needs them. */
  public static String identifier(String text) {
    boolean plain = PLAIN_NAME.matcher(text).matches() && !Keywords.contains(text);
    return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }
}

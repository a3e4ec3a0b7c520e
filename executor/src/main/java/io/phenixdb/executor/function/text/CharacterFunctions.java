package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.parser.text.PostgresEncoding;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Locale;

/** Texts in other encodings, and the normal forms of Unicode. */
final class CharacterFunctions {
  private CharacterFunctions() {}

  static RowFunction convertTo(Arguments args) {
    return (row, out) -> {
      ByteBuffer bytes = encoded(args.string(0, row), args.string(1, row));
      out.appendBytes(bytes.array(), bytes.arrayOffset(), bytes.remaining());
    };
  }

  static RowFunction normalize(Arguments args) {
    return (row, out) ->
        out.appendString(Normalizer.normalize(args.string(0, row), form(args, row)));
  }

  static RowFunction isNormalized(Arguments args) {
    return (row, out) ->
        out.appendLong(Normalizer.isNormalized(args.string(0, row), form(args, row)) ? 1 : 0);
  }

  private static Normalizer.Form form(Arguments args, int row) {
    String name = args.count() > 1 ? args.string(1, row) : "NFC";
    try {
      return Normalizer.Form.valueOf(name.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw Errors.invalidArgument("'" + name + "' is no normal form: use NFC, NFD, NFKC or NFKD");
    }
  }

  static String decoded(Arguments args, int row) {
    String encoding = args.string(1, row);
    int start = args.start(0, row);
    ByteBuffer bytes = ByteBuffer.wrap(args.bytes(0), start, args.end(0, row) - start);
    try {
      return charset(encoding).newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException e) {
      throw new DatabaseException(
          SqlState.INVALID_TEXT_REPRESENTATION, "the bytes are no text in " + encoding, e);
    }
  }

  private static ByteBuffer encoded(String text, String encoding) {
    try {
      return charset(encoding).newEncoder().encode(CharBuffer.wrap(text));
    } catch (CharacterCodingException e) {
      throw new DatabaseException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "the text has characters that " + encoding + " lacks",
          e);
    }
  }

  /** An encoding by PostgreSQL's name for it or by that of Java. */
  private static Charset charset(String name) {
    try {
      return switch (PostgresEncoding.ofClient(name)) {
        case null -> Charset.forName(name);
        case SQL_ASCII -> StandardCharsets.US_ASCII;
        case PostgresEncoding known -> known.charset();
      };
    } catch (IllegalArgumentException e) {
      throw Errors.invalidArgument("'" + name + "' is no encoding of texts");
    }
  }
}

package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.index.text.Lexemes;
import io.phenixdb.storage.index.text.TsQueries;
import io.phenixdb.storage.index.text.TsQuery;
import io.phenixdb.storage.index.text.WordList;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** TSVECTOR and TSQUERY. The key is the canonical text, which the functions of both read. */
final class TextSearchCodec implements TypeCodec {
  private static final Pattern ENTRY = Pattern.compile(Lexemes.QUOTED + "(?::([\\dA-D,]+))?");

  /** The weight classes by their numbers in the binary forms. */
  private static final String CLASSES = "DCBA";

  private static final int CLASS_SHIFT = 14;
  private static final int MAX_POSITION = (1 << CLASS_SHIFT) - 1;
  private static final int MAX_DEPTH = 200;
  private static final int LEXEME = 1;
  private static final int OPERATOR = 2;
  private static final int NOT = 1;
  private static final int AND = 2;
  private static final int OR = 3;
  private static final int FOLLOWS = 4;

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    String canonical =
        type.is(ExtendedKind.TSVECTOR)
            ? WordList.read(text).toString()
            : TsQueries.read(text).text();
    return ExtendedValues.of(canonical.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    return new String(ExtendedValues.key(value), StandardCharsets.UTF_8);
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    String text = text(value, type, TextOutput.standard(ZoneOffset.UTC));
    if (type.is(ExtendedKind.TSQUERY)) {
      TsQuery query = TsQueries.read(text);
      send(query, out.integer(query.nodeCount(), 4));
      return;
    }
    out.integer(ENTRY.matcher(text).results().count(), 4);
    for (Matcher entry = ENTRY.matcher(text); entry.find(); ) {
      String[] positions = entry.group(2) == null ? new String[0] : entry.group(2).split(",", -1);
      out.text(Lexemes.unescaped(entry.group(1), true)).integer(0, 1).integer(positions.length, 2);
      for (String position : positions) {
        int weight = CLASSES.indexOf(position.charAt(position.length() - 1));
        int place = Integer.parseInt(position, 0, position.length() - (weight < 0 ? 0 : 1), 10);
        out.integer(Math.max(0, weight) << CLASS_SHIFT | Math.min(place, MAX_POSITION), 2);
      }
    }
  }

  /** An operator comes first, then its right operand, then its left one. */
  private static void send(TsQuery query, BinaryOutput out) {
    switch (query) {
      case TsQuery.Empty _ -> {}
      case TsQuery.Lexeme lexeme -> {
        int classes = lexeme.classes().chars().map(letter -> 1 << CLASSES.indexOf(letter)).sum();
        out.integer(LEXEME, 1).integer(classes, 1).integer(lexeme.prefix() ? 1 : 0, 1);
        out.text(lexeme.word()).integer(0, 1);
      }
      case TsQuery.Not not -> send(not.operand(), out.integer(OPERATOR, 1).integer(NOT, 1));
      case TsQuery.Binary operator -> {
        out.integer(OPERATOR, 1);
        if (operator instanceof TsQuery.Follows follows) {
          out.integer(FOLLOWS, 1).integer(follows.distance(), 2);
        } else {
          out.integer(operator instanceof TsQuery.And ? AND : OR, 1);
        }
        send(operator.right(), out);
        send(operator.left(), out);
      }
    }
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    long count = in.integer(4);
    if (type.is(ExtendedKind.TSQUERY)) {
      return count == 0 ? "" : query(in, 0).text();
    }
    StringJoiner text = new StringJoiner(" ");
    for (; count > 0; count--) {
      StringBuilder entry = new StringBuilder(Lexemes.quoted(word(in)));
      for (long i = 0, positions = in.integer(2); i < positions; i++) {
        int position = (int) in.integer(2) & 0xffff;
        entry
            .append(i == 0 ? ':' : ',')
            .append(position & MAX_POSITION)
            .append(CLASSES.charAt(position >> CLASS_SHIFT));
      }
      text.add(entry);
    }
    return text.toString();
  }

  private static TsQuery query(BinaryInput in, int depth) {
    if (depth > MAX_DEPTH) {
      throw BinaryInput.malformed(DataType.TSQUERY, "is nested deeper than " + MAX_DEPTH);
    }
    if (in.integer(1) == LEXEME) {
      long mask = in.integer(1);
      boolean prefix = in.integer(1) != 0;
      String classes =
          Stream.of("A", "B", "C", "D")
              .filter(name -> (mask >> CLASSES.indexOf(name) & 1) != 0)
              .collect(Collectors.joining());
      return new TsQuery.Lexeme(word(in), prefix, classes);
    }
    int operator = (int) in.integer(1);
    int distance = operator == FOLLOWS ? (int) in.integer(2) : 0;
    TsQuery right = query(in, depth + 1);
    return switch (operator) {
      case NOT -> new TsQuery.Not(right);
      case AND -> new TsQuery.And(query(in, depth + 1), right);
      case OR -> new TsQuery.Or(query(in, depth + 1), right);
      case FOLLOWS -> new TsQuery.Follows(query(in, depth + 1), right, distance);
      default -> throw BinaryInput.malformed(DataType.TSQUERY, "has the operator " + operator);
    };
  }

  private static String word(BinaryInput in) {
    ByteWriter word = new ByteWriter(16);
    for (long next = in.integer(1); next != 0; next = in.integer(1)) {
      word.putByte((int) next);
    }
    return new String(word.toByteArray(), StandardCharsets.UTF_8);
  }
}

package io.phenixdb.parser.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class UnicodeEscapesTest {
  @Test
  void everyFormOfARandomCharacterIsDecodedUnlessItIsCutShort() {
    Random random = new Random(6);
    for (int i = 0; i < 500; i++) {
      int code =
          random.nextBoolean() ? random.nextInt(1, 0xd800) : random.nextInt(0xe000, 0x110000);
      String character = Character.toString(code);
      String units = character.chars().mapToObj("!%04x"::formatted).collect(Collectors.joining());
      for (String escape : List.of(units, "!+%06X".formatted(code), "!U%08x".formatted(code))) {
        assertEquals(character + "!0", UnicodeEscapes.decode(escape + "!!0", '!', true));
        String cut = escape.substring(0, random.nextInt(1, escape.length()));
        assertThrows(IllegalArgumentException.class, () -> UnicodeEscapes.decode(cut, '!', true));
      }
    }
  }
}

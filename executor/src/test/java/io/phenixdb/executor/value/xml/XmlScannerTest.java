package io.phenixdb.executor.value.xml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class XmlScannerTest {
  private static final long SEED = 108;
  private static final List<String> WELL_FORMED =
      List.of(
          "<a/>",
          "<é b = '1' c=\"&lt;'\" >x</é >",
          "<!-- c - d -->",
          "<?p q?>",
          "<![CDATA[<&]]>",
          "&amp;&#65;&#x1F600;",
          " ",
          "a]]b>");
  private static final List<String> DAMAGE =
      List.of(
          "", "<", ">", "&", "'", "-", "/", " ", "]]>", "&#0;", "&x;", "\1", " b='2'", "1", "?",
          "<?xml?>", "</a>");

  @Test
  void damagedTextsAreJudgedAsTheParserOfTheJdkJudgesThem() {
    Random random = new Random(SEED);
    int valid = 0;
    for (int i = 0; i < 3_000; i++) {
      StringBuilder text = new StringBuilder();
      random
          .ints(random.nextInt(4), 0, WELL_FORMED.size())
          .forEach(piece -> text.append(WELL_FORMED.get(piece)));
      if (random.nextBoolean()) {
        text.insert(0, "<a>").append("</a>");
      }
      int at = random.nextInt(text.length() + 1);
      text.replace(at, at + random.nextInt(2), DAMAGE.get(random.nextInt(DAMAGE.size())));
      boolean document = random.nextBoolean();
      boolean expected = XmlText.faultOfParser(text.toString(), document) == null;
      assertEquals(
          expected, XmlText.fault(text.toString(), document) == null, "seed " + SEED + ": " + text);
      valid += expected ? 1 : 0;
    }
    assertTrue(valid > 300, valid + " valid texts");
  }

  @Test
  void nestingIsBounded() {
    int depth = XmlText.MAX_DEPTH;
    assertNull(XmlText.fault("<a>".repeat(depth) + "</a>".repeat(depth), true));
    assertNotNull(XmlText.fault("<a>".repeat(depth + 1) + "</a>".repeat(depth + 1), true));
  }
}

package io.phenixdb.executor.function.xml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.value.xml.XmlText;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

class XmlPathTest {
  private static final long SEED = 108;
  private static final String DOCUMENT =
      "<a n='1'><b n='2'>3<a>4</a><!--c--></b><b m='x y'><b>5</b> 6.5 <c n='2'/></b><?p q?>"
          + "<div xml:lang='en-GB'>text</div></a>";
  private static final List<String> AXES =
      List.of(
          "",
          "",
          "",
          "descendant::",
          "descendant-or-self::",
          "self::",
          "parent::",
          "ancestor::",
          "ancestor-or-self::",
          "following::",
          "following-sibling::",
          "preceding::",
          "preceding-sibling::");
  private static final List<String> TESTS = List.of("*", "*", "a", "b", "div", "text()");
  private static final List<String> PREDICATES =
      List.of("", "", "", "[1]", "[2]", "[@n]", "[@n = 2]", "[. > 4]", "[not(*)]", "[b or c]");
  private static final List<String> USES =
      List.of(
          "#",
          "#",
          "#/@*",
          "#/..",
          "# | #",
          "(#)[last()]",
          "count(#) * 2 - 1",
          "sum(#) div 2",
          "name(#)",
          "# = #",
          "# != #",
          "# <= 5",
          "# = true()",
          "concat(#, '-', count(#) mod 2)",
          "normalize-space(#)",
          "substring(#, 1.5, 2)",
          "translate(#, '345', 'ab')",
          "substring-after(#, '5')",
          "string-length(#)",
          "round(-number(#))",
          "#[lang('en')]",
          "contains(#, '4') and starts-with(#, '3')");

  private final Random random = new Random(SEED);

  @Test
  void randomExpressionsGiveWhatTheJdkGives() throws XPathExpressionException {
    Document document = XmlText.document(DOCUMENT);
    XPath reference = XPathFactory.newDefaultInstance().newXPath();
    for (int i = 0; i < 2_000; i++) {
      String text = any(USES).replaceFirst("#", path()).replaceFirst("#", path());
      Object value = reference.evaluateExpression(text, document).value();
      List<Object> expected = new ArrayList<>();
      if (value instanceof XPathNodes nodes) {
        nodes.forEach(expected::add);
      } else {
        expected.add(value);
      }
      assertEquals(expected, select(text, document), "seed " + SEED + ": " + text);
    }
  }

  private String path() {
    StringBuilder path = new StringBuilder("//" + any(TESTS) + any(PREDICATES));
    for (int steps = random.nextInt(3); steps > 0; steps--) {
      path.append('/').append(any(AXES)).append(any(TESTS)).append(any(PREDICATES));
    }
    return path.toString();
  }

  private String any(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static List<?> select(String path, Document document) {
    return new XmlPath(path, List.of()).select(document, () -> {});
  }

  @Test
  void invalidAndHugeExpressionsAreRefused() {
    Document document = XmlText.document(DOCUMENT);
    for (String path :
        List.of("", "//", "a[", "a b", "$v", "p:a", "f()", "count()", "1/a", "x::a", "'a", "@")) {
      assertEquals(
          SqlState.DATA_EXCEPTION,
          assertThrows(DatabaseException.class, () -> select(path, document), path).state());
    }
    for (String path : List.of("(".repeat(500) + "1" + ")".repeat(500), "1" + "+1".repeat(5_000))) {
      assertEquals(
          SqlState.STATEMENT_TOO_COMPLEX,
          assertThrows(DatabaseException.class, () -> select(path, document)).state());
    }
  }
}

package io.phenixdb.torture.soak;

import java.util.List;
import java.util.stream.Collectors;

/** Line plots in SVG, stacked above one time axis. Confined to one thread. */
final class Plots {
  private static final int WIDTH = 720;
  private static final int HEIGHT = 60;
  private static final int TITLE_HEIGHT = 28;
  private static final int MARGIN = 50;
  private static final int TIME_TICKS = 9;

  private final double lengthSeconds;
  private final StringBuilder plots = new StringBuilder();
  private int bottom;

  record Point(double seconds, double value) {}

  Plots(double lengthSeconds) {
    this.lengthSeconds = lengthSeconds;
  }

  /** Adds a plot that ranges from zero to its maximum. */
  void add(String title, List<Point> points) {
    double max = points.stream().mapToDouble(Point::value).reduce(1, Math::max);
    int top = bottom + TITLE_HEIGHT;
    bottom = top + HEIGHT;
    String line =
        points.stream()
            .map(point ->
                x(point.seconds()) + "," + Math.round(bottom - point.value() / max * HEIGHT))
            .collect(Collectors.joining(" "));
    plots
        .append(text(MARGIN, top - 6, "start", title))
        .append(text(MARGIN - 5, top + 9, "end", Long.toString(Math.round(max))))
        .append(text(MARGIN - 5, bottom, "end", "0"))
        .append(
            "<path d='M%s %sv%sh%s' fill='none' stroke='silver'/>\n"
                .formatted(MARGIN, top, HEIGHT, WIDTH))
        .append("<polyline fill='none' stroke='steelblue' points='" + line + "'/>\n");
  }

  String svg() {
    StringBuilder ticks = new StringBuilder();
    long step = Math.max(1, Math.round(lengthSeconds / 60 / TIME_TICKS));
    for (long minute = 0; minute * 60 <= lengthSeconds; minute += step) {
      ticks.append(text(x(minute * 60.0), bottom + 18, "middle", minute + " min"));
    }
    return """
    <svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %s %s' font-family='sans-serif' font-size='12'>
    <rect width='100%%' height='100%%' fill='white'/>
    %s%s</svg>
    """
        .formatted(WIDTH + 2 * MARGIN, bottom + TITLE_HEIGHT, plots, ticks);
  }

  private long x(double seconds) {
    return MARGIN + Math.round(seconds / lengthSeconds * WIDTH);
  }

  private static String text(long x, int y, String anchor, String text) {
    return "<text x='%s' y='%s' text-anchor='%s'>%s</text>\n".formatted(x, y, anchor, text);
  }
}

package dchat.client.importer;

import dchat.client.importer.exports.Omitted;
import dchat.client.importer.exports.Spool;
import java.io.PrintWriter;
import java.util.EnumMap;
import java.util.Map;

/** Accounts for every message of an export: read = imported + already here + left out. */
final class ImportCounts {
  private final long read;
  private final Map<Omitted, Long> omitted = new EnumMap<>(Omitted.class);
  private long alreadyHere;
  private long imported;

  ImportCounts(Spool spool) {
    omitted.putAll(spool.omitted());
    read = spool.all().stream().mapToLong(Spool.Contents::size).sum() + leftOut();
  }

  void omit(Omitted why, long count) {
    if (count > 0) {
      omitted.merge(why, count, Long::sum);
    }
  }

  void addAlreadyHere(long count) {
    alreadyHere += count;
  }

  void addImported(long count) {
    imported += count;
  }

  long imported() {
    return imported;
  }

  private long leftOut() {
    return omitted.entrySet().stream()
        .filter(reason -> reason.getKey().countsMessages())
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  private long open() {
    return read - imported - alreadyHere - leftOut();
  }

  /** Prints what the import would do. */
  void printPlan(PrintWriter out) {
    out.println("\nMessages:");
    ImportPlan.line(out, read, "in the export");
    ImportPlan.line(out, open(), "to import");
    printRest(out);
  }

  /** Prints what the import has done, even if it has stopped. */
  void printResult(PrintWriter out) {
    out.println("\nResult:");
    ImportPlan.line(out, read, "in the export");
    ImportPlan.line(out, imported, "imported");
    if (open() != 0) {
      ImportPlan.line(out, open(), "not confirmed, because the import has stopped");
    }
    printRest(out);
  }

  private void printRest(PrintWriter out) {
    ImportPlan.line(out, alreadyHere, "already here");
    omitted.forEach(
        (why, count) -> {
          if (why.countsMessages()) {
            ImportPlan.line(out, count, "left out: " + why.description());
          }
        });
    if (!omitted.keySet().stream().allMatch(Omitted::countsMessages)) {
      out.println("\nAlso left out:");
    }
    omitted.forEach(
        (why, count) -> {
          if (!why.countsMessages()) {
            ImportPlan.line(out, count, why.description());
          }
        });
  }
}
